import { ShoppingCart } from 'lucide-react';
import { productName } from '#shared/contract/refusal-messages.ts';
import { shortagesOf } from '#shared/domain/spools/stock.ts';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { Swatch } from '../../components/swatch.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { shortages } from './selectors.ts';

/** Filament that queued jobs lack, or that is below its reorder threshold. Hidden if there is none. */
export function ReorderList() {
  const translator = useTranslator();
  const { t, number, roundedWeight: roughly } = translator;
  const filaments = useTable('filaments');
  const spools = useTable('spools');
  const jobs = useTable('jobs');
  const printers = useTable('printers');
  const short = shortages({ filaments, spools, jobs, printers });
  const unlisted = shortagesOf({ filaments, spools, jobs, printers }).filter(
    ({ filament }) => filament === null,
  );
  const count = short.length + unlisted.length;
  if (count === 0) return null;
  return (
    <section className="reorder" aria-label={t('filament.reorder.title')}>
      <h2 className="section-title">
        <ShoppingCart size={15} />
        {t('filament.reorder.title')} <span className="muted">{number(count)}</span>
      </h2>
      <ul>
        {unlisted.map(({ material, colour, shortMg }) => (
          <li key={`${material} ${colour ?? ''}`}>
            <span className="product">
              <Swatch colour={colour} />
              <span className="wrap">{formatMaterial(translator, { material, colour })}</span>
            </span>
            <span className="reorder-left">{t('materials.shortForJobs', { missing: roughly(shortMg) })}</span>
          </li>
        ))}
        {short.map(({ filament, freeMg, shortMg, missingMg }) => (
          <li key={filament.id}>
            <span className="product">
              <Swatch hex={filament.hex} colour={filament.colour} more={filament.moreHexes} />
              <span className="wrap">{productName(filament)}</span>
            </span>
            {filament.article !== '' && <span className="muted wrap">{filament.article}</span>}
            <div className="reorder-left">
              {shortMg > 0 && <div>{t('materials.shortForJobs', { missing: roughly(shortMg) })}</div>}
              {missingMg > shortMg &&
                t('filament.reorder.left', {
                  free: roughly(Math.max(0, freeMg)),
                  missing: roughly(missingMg - shortMg),
                  below: roughly(filament.reorderBelowMg ?? 0),
                })}
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}
