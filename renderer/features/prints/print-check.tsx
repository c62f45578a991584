/** What PrintRaft asks or tells about ended prints, in one line each. */
import { CircleHelp, TriangleAlert } from 'lucide-react';
import type { Job } from '../../../shared/domain/model.ts';
import { usageQuestions } from '../../../shared/domain/prints/questions.ts';
import { Allowed } from '../../components/allowed.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { openDialog } from '../../store/ui-store.ts';
import { nameOfPrint, printsToCheck, skippedByJob } from './selectors.ts';

/** Asks about a printer's newest print with an open question, and counts the others. */
export function PrintCheck({ printer }: Readonly<{ printer: string }>) {
  const { t, number } = useTranslator();
  const next = useDeepSelector(({ tables }) => {
    const prints = printsToCheck(tables.prints).get(printer) ?? [];
    const [print] = prints;
    const question = print && usageQuestions(print).at(-1);
    return question && { id: print.id, name: nameOfPrint(tables, print), question, count: prints.length };
  });
  if (next === undefined) return null;
  const name = next.name || t('history.unnamed');
  const text =
    next.count > 1
      ? t('usage.check.many', { number: number(next.count) })
      : t('usage.check.line', { question: t(`usage.check.${next.question}`), name });
  return (
    <Allowed needs="print.correct">
      <p className="print-check">
        <CircleHelp aria-hidden size={14} />
        <span className="truncate" title={text}>
          {text}
        </span>
        <button
          type="button"
          className="button small"
          aria-label={t('usage.check.label', { name })}
          onClick={() => openDialog({ form: 'print.show', id: next.id })}
        >
          {t('usage.check.action')}
        </button>
      </p>
    </Allowed>
  );
}

/** Says why a job is still open after a print that left out some parts. */
export function SkippedParts({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const count = useReplica(({ tables }) =>
    job.completedAt === null && job.rejectedParts > 0 ? skippedByJob(tables.prints).get(job.id) : undefined,
  );
  if (count === undefined) return null;
  return (
    <p className="printer-alert">
      <TriangleAlert aria-hidden size={14} />
      {t('usage.owed', { count })}
    </p>
  );
}
