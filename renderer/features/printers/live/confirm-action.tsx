import { FormProvider, useForm } from 'react-hook-form';
import { z } from 'zod';
import {
  type ConfirmedControl,
  type Control,
  type ControlParams,
  CONTROLS,
} from '#shared/contract/controls.ts';
import { TextField } from '../../../components/forms/fields.tsx';
import { amount, WHOLE } from '../../../components/forms/parse-input.ts';
import { createResolver, type Values } from '../../../components/forms/resolver.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';

export type ConfirmedAction = ConfirmedControl | 'clear';

/** Makes the compiler check that every parameter has a label. */
type LabelKey = {
  [A in ConfirmedControl]: `live.confirm.${A}.fields.${keyof ControlParams<A> & string}`;
}[ConfirmedControl];

const ACTIONS: Readonly<Partial<Record<string, Pick<Control, 'confirm' | 'params'>>>> = {
  ...CONTROLS,
  clear: { confirm: true },
};

export const isConfirmed = (action: string): action is ConfirmedAction => ACTIONS[action]?.confirm === true;

type ConfirmActionProps = Readonly<{
  action: ConfirmedAction;
  printers: readonly string[];
  onConfirm: (params: Record<string, number>) => void;
  onClose: () => void;
}>;

/** Asks before an action with physical consequences. Unlike other forms, it is not restored after a reload. */
export function ConfirmAction({ action, printers, onConfirm, onClose }: ConfirmActionProps) {
  const { t, andList, printerName } = useTranslator();
  const { decimal } = useSchemas();
  const params = Object.entries(ACTIONS[action]?.params ?? {}) as [string, z.ZodType<number, number>][];
  const fields = Object.fromEntries(params.map(([name, schema]) => [name, amount(schema, WHOLE, decimal)]));
  const form = useForm<Values, unknown, Record<string, number>>({
    resolver: createResolver(z.object(fields)),
  });
  const confirm = form.handleSubmit((values) => {
    onClose();
    onConfirm(values);
  });
  return (
    <Modal
      title={t(`live.confirm.${action}.title`, { count: printers.length })}
      description={t(`live.confirm.${action}.text`, { printers: andList(printers.map(printerName)) })}
      onClose={onClose}
    >
      <form noValidate onSubmit={(event) => void confirm(event)}>
        {params.length > 0 && (
          <fieldset className="fields">
            <FormProvider {...form}>
              {params.map(([name]) => (
                <TextField
                  key={name}
                  name={name}
                  label={t(`live.confirm.${action}.fields.${name}` as LabelKey)}
                  numeric
                />
              ))}
            </FormProvider>
          </fieldset>
        )}
        <footer className="modal-foot">
          <CloseButton />
          <button type="submit" className={`button ${action === 'cancel' ? 'danger' : 'primary'}`}>
            {t(`live.actions.${action}`)}
          </button>
        </footer>
      </form>
    </Modal>
  );
}
