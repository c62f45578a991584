import { Box } from 'lucide-react';
import type { Print } from '../../../shared/domain/model.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { Thumbnail } from '../files/thumbnail.tsx';

/** A print's picture, printer, times and outcome. */
export function PrintFacts({ print }: Readonly<{ print: Print }>) {
  const { t, printerName, dateAndTime } = useTranslator();
  const file = useReplica(({ tables }) => tables.files.get(print.fileId ?? ''));
  const { startedAt, endedAt, outcome, failureReason, outside, job } = print;
  const skipped = print.reading?.skippedParts ?? 0;
  const times = [startedAt, endedAt].filter((at) => at !== null).map(dateAndTime);
  const origin = [
    t('usage.title', { id: print.id }),
    job !== null && t('usage.ofJob', { job }),
    outside !== null && t('usage.outside'),
  ];
  return (
    <div className="print-facts print-wide">
      {file ? (
        <Thumbnail file={file} plateIndex={print.plateIndex} />
      ) : (
        <span className="thumbnail" aria-hidden>
          <Box strokeWidth={1.25} />
        </span>
      )}
      <div>
        <p>
          <strong>{t(`usage.outcomes.${outcome}`)}</strong> · {printerName(print.printer)}
        </p>
        {failureReason !== '' && <p>{failureReason}</p>}
        {skipped > 0 && <p>{t('usage.skipped', { count: skipped })}</p>}
        <p className="muted">{times.join(' – ')}</p>
        <p className="muted">{origin.filter(Boolean).join(' · ')}</p>
      </div>
    </div>
  );
}
