import { useTranslator } from '../../../store/preferences/language-store.ts';
import { formatLagHistory, lagPath, type Lags } from '../lag-history.ts';

const SIZE = { width: 88, height: 22 } as const;

/** A workstation's replication lag over the last minute. */
export function LagSparkline({ lags }: Readonly<{ lags: Lags }>) {
  const translator = useTranslator();
  const label = formatLagHistory(translator, lags);
  return (
    <div className="lag muted">
      <svg
        className="lag-line"
        role="img"
        aria-label={label}
        viewBox={`0 0 ${SIZE.width} ${SIZE.height}`}
        {...SIZE}
      >
        <title>{label}</title>
        <path className="lag-ground" d={`M1.5 ${SIZE.height - 1.5}H${SIZE.width - 1.5}`} />
        <path d={lagPath(lags, SIZE)} />
      </svg>
      <span aria-hidden>{translator.t('shop.workstation.lag.legend')}</span>
    </div>
  );
}
