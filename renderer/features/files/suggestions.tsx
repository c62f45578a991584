/** Asks whether files with similar names are the same thing. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { ItemOf } from '#shared/attention/item.ts';
import { formatItem } from '#shared/attention/messages.ts';
import { suggestionItems } from '#shared/attention/same-part.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { FileName } from '../../components/file-name.tsx';
import { useAllows } from '../../store/access/auth-store.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useStockRecords } from '../stock/levels.ts';
import { CommandButton } from '../today/buttons.tsx';
import { asOneCommand } from './queue-plates.ts';
import { PartThumbnail } from './thumbnail.tsx';
import { isActive } from './uploads/upload-panel.tsx';

const MAX_SHOWN = 2;
/** Keeps the answer within the limit on a batch. */
const MAX_MERGED = 200;

/** The latest suggestions, or those that concern these parts. */
export function Suggestions({ about }: Readonly<{ about?: readonly string[] }>) {
  const translator = useTranslator();
  const shop = useStockRecords();
  const items = useMemo(() => suggestionItems(shop), [shop]);
  // Waits for the rest of a drop, so that one answer covers all its files.
  const isUploading = useStore(useClients().uploader.store, ({ uploads }) => uploads.some(isActive));
  if (!useAllows()('jobs.manage') || isUploading) return null;
  const relevant = items.filter(({ parts }) => about?.some((id) => parts.includes(id)) ?? true);
  const merges = relevant.filter(({ version }) => version === null).slice(-MAX_MERGED);
  const cards = relevant.slice(-MAX_SHOWN).map((item) => {
    const { title, detail, file } = formatItem(translator, item);
    const headline = translator.t('attention.about', { name: item.subject.name, text: title });
    return (
      <section key={item.id} className="card part-suggestion" aria-label={headline}>
        <PartThumbnail part={item.subject.id} />
        <div>
          <strong>{headline}</strong>
          {file !== '' && <FileName file={file} />}
          <p className="muted">{detail}</p>
        </div>
        <div className="task-action">
          <SuggestionButtons item={item} returns />
        </div>
      </section>
    );
  });
  return (
    <>
      {merges.length > 1 && <MergeAll items={merges} />}
      {cards}
    </>
  );
}

function MergeAll({ items }: Readonly<{ items: readonly ItemOf<'samePart'>[] }>) {
  const { t, andList } = useTranslator();
  const count = items.length;
  const title = t('files.mergeAll.title', { count });
  return (
    <section className="card part-suggestion" aria-label={title}>
      <div className="merge-all">
        <strong>{title}</strong>
        <details>
          <summary>{t('files.mergeAll.list')}</summary>
          <ul>
            {items.map((item) => (
              <li key={item.id}>{andList([item.subject, ...item.files].map(({ name }) => name))}</li>
            ))}
          </ul>
        </details>
      </div>
      <CommandButton
        needs="jobs.manage"
        kind="primary"
        command={asOneCommand(items.flatMap(({ yes }) => yes))}
      >
        {t('files.mergeAll.action', { count })}
      </CommandButton>
    </section>
  );
}

type ButtonsProps = Readonly<{ item: ItemOf<'samePart'>; returns?: boolean }>;

/** @param returns as for `DialogButton` */
export function SuggestionButtons({ item: { parts, version, yes, no }, returns = false }: ButtonsProps) {
  const { t } = useTranslator();
  if (version !== null)
    return (
      <DialogButton needs="jobs.manage" dialog={{ form: 'part.revise', parts }} returns={returns}>
        {t('attention.samePart.answer')}
      </DialogButton>
    );
  return (
    <>
      <CommandButton needs="jobs.manage" command={asOneCommand(yes)}>
        {t('attention.samePart.merge')}
      </CommandButton>
      <CommandButton needs="jobs.manage" command={asOneCommand(no)}>
        {t('attention.samePart.separate')}
      </CommandButton>
    </>
  );
}
