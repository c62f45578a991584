/** Asks whether files with similar names are the same thing. */
import { useMemo } from 'react';
import type { ItemOf } from '#shared/attention/item.ts';
import { formatItem } from '#shared/attention/messages.ts';
import { suggestionItems } from '#shared/attention/parts.ts';
import { MiddleCut } from '../../components/middle-cut.tsx';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { Runs } from '../today/buttons.tsx';
import { useLibrary } from './parts.ts';
import { asOneCommand } from './queue-plates.ts';
import { PartThumbnail } from './thumbnail.tsx';

const MAX_SHOWN = 2;

/** The latest suggestions, or those that concern one part. */
export function Suggestions({ part }: Readonly<{ part?: string }>) {
  const translator = useTranslator();
  const library = useLibrary();
  const jobs = useTable('jobs');
  const items = useMemo(() => suggestionItems({ ...library, jobs }), [library, jobs]);
  if (!useAllows()('jobs.manage')) return null;
  const shown = items.filter(({ parts }) => part === undefined || parts.includes(part)).slice(-MAX_SHOWN);
  return shown.map((item) => {
    const { title, detail, file } = formatItem(translator, item);
    const headline = translator.t('attention.about', { name: item.subject.name, text: title });
    return (
      <section key={item.id} className="card part-suggestion" aria-label={headline}>
        <PartThumbnail part={item.subject.id} />
        <div>
          <strong>{headline}</strong>
          {file !== '' && <MiddleCut text={file} />}
          <p className="muted">{detail}</p>
        </div>
        <SuggestionButtons item={item} />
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
