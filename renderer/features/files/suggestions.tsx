/** Asks whether files with similar names are the same thing. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { ItemOf } from '#shared/attention/item.ts';
import { formatItem } from '#shared/attention/messages.ts';
import { suggestionItems } from '#shared/attention/parts.ts';
import { FileName } from '../../components/file-name.tsx';
import { useAllows } from '../../store/access/auth-store.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { Runs } from '../today/buttons.tsx';
import { useLibrary } from './parts.ts';
import { asOneCommand } from './queue-plates.ts';
import { PartThumbnail } from './thumbnail.tsx';
import { isActive } from './uploads/upload-panel.tsx';

const MAX_SHOWN = 2;

/** The latest suggestions, or those that concern these parts. */
export function Suggestions({ about }: Readonly<{ about?: readonly string[] }>) {
  const translator = useTranslator();
  const library = useLibrary();
  const jobs = useTable('jobs');
  const orders = useTable('orders');
  const items = useMemo(() => suggestionItems({ ...library, jobs, orders }), [library, jobs, orders]);
  // Waits for the rest of a drop, so that one answer covers all its files.
  const isUploading = useStore(useClients().uploader.store, ({ uploads }) => uploads.some(isActive));
  if (!useAllows()('jobs.manage') || isUploading) return null;
  const shown = items
    .filter(({ parts }) => about?.some((id) => parts.includes(id)) ?? true)
    .slice(-MAX_SHOWN);
  return shown.map((item) => {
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
          <SuggestionButtons item={item} />
        </div>
      </section>
    );
  });
}

export function SuggestionButtons({ item: { replaces, yes, no } }: Readonly<{ item: ItemOf<'samePart'> }>) {
  const { t } = useTranslator();
  return (
    <>
      <Runs needs="jobs.manage" command={asOneCommand(yes)}>
        {t(replaces === null ? 'attention.samePart.merge' : 'attention.samePart.replace')}
      </Runs>
      <Runs needs="jobs.manage" command={asOneCommand(no)}>
        {t(replaces === null ? 'attention.samePart.separate' : 'attention.samePart.keepBoth')}
      </Runs>
    </>
  );
}
