/** Declares the dialogs that `openDialog` can open. `shell/dialogs.tsx` combines those of all features. */
import type { FunctionComponent } from 'react';
import { z } from 'zod';
import type { Entities } from '#shared/domain/model.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { useReplica } from '../store/replica/replica-store.ts';
import { closeDialog } from '../store/ui-store.ts';
import { CloseButton, Modal } from './modal.tsx';

export type DialogDefinition<S extends z.ZodRawShape = z.ZodRawShape> = Readonly<{
  /** The schemas of its parameters, which are stored with a draft and must therefore be JSON. */
  params: S;
  Component: FunctionComponent<never>;
  /** False if it can open before the records have loaded. */
  needsRecords?: boolean;
}>;

/** The parameters of a dialog about one record, and of one about several. */
export const BY_ID = { id: z.string() };
export const BY_IDS = { ids: z.array(z.string()).readonly() };

/** Declares a dialog whose component receives the parameters as props. */
export function dialog<S extends z.ZodRawShape>(
  Component: FunctionComponent<NoInfer<z.output<z.ZodObject<S>>>>,
  params: S,
): DialogDefinition<S> {
  return { params, Component };
}

type RecordKind = 'printer' | 'task' | 'filament' | 'spool' | 'job' | 'file' | 'order' | 'product' | 'part';

/**
 * Declares a dialog about the record with the parameter `id`. The component receives the current record in the prop
 * named by `kind`, along with any other parameters.
 */
export function recordDialog<K extends RecordKind, S extends z.ZodRawShape = typeof BY_ID>(
  kind: K,
  Component: FunctionComponent<NoInfer<Record<K, Entities[`${K}s`]> & z.output<z.ZodObject<S>>>>,
  params?: S,
): DialogDefinition<typeof BY_ID & S> {
  // TypeScript cannot type a prop with a computed name.
  const Form = Component as FunctionComponent<object>;
  function RecordDialog(props: Readonly<{ id: string }>) {
    const record = useReplica(({ tables }) => tables[`${kind}s` as const].get(props.id));
    return record ? (
      <Form {...props} {...{ [kind]: record }} />
    ) : (
      <NotFoundDialog kind={kind} id={props.id} />
    );
  }
  return { params: { ...BY_ID, ...(params as S) }, Component: RecordDialog };
}

/** Shown in place of a form whose record no longer exists. */
export function NotFoundDialog({
  kind,
  id,
}: Readonly<{ kind: RecordKind | 'print' | 'member'; id: string }>) {
  const { t } = useTranslator();
  return (
    <Modal
      title={t('forms.gone.title')}
      description={t(`forms.gone.${kind}`, { id, job: id })}
      onClose={closeDialog}
    >
      <footer className="modal-foot">
        <CloseButton />
      </footer>
    </Modal>
  );
}
