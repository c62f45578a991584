import { memo } from 'react';
import type { Printer } from '../../../shared/domain/model.ts';
import { isolated } from '../../../shared/words/isolate.ts';
import { NoticeLine } from '../../parts/notice-line.tsx';
import { Saving } from '../../parts/saving.tsx';
import { addressOf } from '../../shell/route.ts';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { useShared } from '../../store/use-shared.ts';
import { doingOf, stateOf } from '../../view/printers.ts';
import { NextJob } from './next-job.tsx';
import { PrinterActions } from './printer-actions.tsx';
import { PrinterStateLine } from './printer-state-line.tsx';
import { RunningJob } from './running-job.tsx';
import { SlotList } from './slot-list.tsx';

type PrinterCardProps = Readonly<{
  id: string;
  /** Heading level: 3 under a group heading. */
  level: 2 | 3;
}>;

/**
 * Subscribes only to its own printer, so a change re-renders one card. Edits to descriptive fields re-render
 * only the subtitle.
 */
export const PrinterCard = memo(function PrinterCard({ id, level }: PrinterCardProps) {
  const { t } = useWords();
  const printer = useShared(({ tables }) => {
    const found = tables.printers.get(id);
    return found && doingOf(found);
  });
  if (!printer) return null;
  const state = stateOf(printer);
  const Heading = level === 2 ? 'h2' : 'h3';
  return (
    <article className="card printer" data-state={state} aria-label={t('printers.card', { id })}>
      <header className="card-head">
        <div className="card-title">
          <Heading className="truncate">
            <a href={addressOf('printers', id)}>{id}</a>
          </Heading>
          <About id={id} level={level} />
        </div>
        <Saving subject="printer" id={id} />
        <PrinterActions printer={printer} />
      </header>
      <PrinterStateLine printer={printer} />
      {!printer.retired && <SlotList printer={printer} />}
      {printer.print !== null && <RunningJob print={printer.print} />}
      {!printer.retired && <NextJob printer={printer} state={state} />}
      <NoticeLine scope={`printer:${id}`} />
    </article>
  );
});

function About({ id, level }: PrinterCardProps) {
  const about = useReplica(({ tables }) => {
    const printer = tables.printers.get(id);
    if (!printer) return '';
    // The group heading already shows the group.
    return aboutWords(level === 2 ? printer : { ...printer, group: '' });
  });
  return (
    <p className="muted" title={about}>
      {about}
    </p>
  );
}

/** `Prusa MK4S · Hall 2 · By the window`. */
export function aboutWords({
  maker,
  model,
  group,
  note,
}: Pick<Printer, 'maker' | 'model' | 'group' | 'note'>): string {
  return [`${maker} ${model}`, group, note]
    .filter((part) => part !== '')
    .map(isolated)
    .join(' · ');
}
