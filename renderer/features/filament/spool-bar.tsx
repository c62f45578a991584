import { CircleAlert, TriangleAlert } from 'lucide-react';
import type { Spool } from '#shared/domain/model.ts';
import { clamp } from '#shared/lib/numbers.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { freeMg, getSpoolWarning } from './selectors.ts';
import { formatWeightDoubts, formatWeightLeft } from './spool-weight.ts';

/** A spool's remaining weight as a bar and as text. The reserved part is hatched and low stock is flagged. */
export function SpoolBar({ spool }: Readonly<{ spool: Spool }>) {
  const translator = useTranslator();
  const { t, roundedWeight: roughly } = translator;
  const mark = getSpoolWarning(spool);
  const share = (mg: number) => `${(100 * clamp(mg / spool.totalMg, 0, 1)).toFixed(1)}%`;
  const Icon = mark === 'low' ? TriangleAlert : CircleAlert;
  return (
    <div className="spool-bar" data-mark={mark ?? 'fine'}>
      <div className="bar" aria-hidden>
        <span className="bar-left" style={{ inlineSize: share(spool.remainingMg) }}>
          <span
            className="bar-reserved"
            style={{
              inlineSize: `${(100 * Math.min(1, spool.remainingMg === 0 ? 0 : spool.reservedMg / spool.remainingMg)).toFixed(1)}%`,
            }}
          />
        </span>
      </div>
      {mark !== 'unweighed' && (
        <span className="spool-amount" title={formatWeightDoubts(translator, spool) || undefined}>
          {t('filament.spool.of', {
            remaining: formatWeightLeft(translator, spool),
            total: roughly(spool.totalMg),
          })}
        </span>
      )}
      {mark !== null && (
        <span className="mark" data-mark={mark}>
          <Icon size={13} />
          {t(`filament.spool.${mark}`, { amount: roughly(-freeMg(spool)) })}
        </span>
      )}
    </div>
  );
}
