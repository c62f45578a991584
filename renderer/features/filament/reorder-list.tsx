import { ShoppingCart } from 'lucide-react';
import { productName } from '../../../shared/contract/refusal-messages.ts';
import { Swatch } from '../../components/swatch.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { shortages } from './selectors.ts';

/** Filaments below their reorder threshold. Hidden if there are none. */
export function ReorderList() {
  const { t, number, roundedWeight: roughly } = useTranslator();
  const filaments = useReplica(({ tables }) => tables.filaments);
  const spools = useReplica(({ tables }) => tables.spools);
  const jobs = useReplica(({ tables }) => tables.jobs);
  const short = shortages({ filaments, spools, jobs });
  if (short.length === 0) return null;
  return (
    <section className="reorder" aria-label={t('filament.reorder.title')}>
      <h2 className="section-title">
        <ShoppingCart aria-hidden size={15} />
        {t('filament.reorder.title')} <span className="muted">{number(short.length)}</span>
      </h2>
      <ul>
        {short.map(({ filament, freeMg, missingMg }) => (
          <li key={filament.id}>
            <span className="product">
              <Swatch hex={filament.hex} colour={filament.colour} more={filament.moreHexes} />
              <span className="truncate">
                {productName(filament)} <span className="id muted">{filament.id}</span>
              </span>
            </span>
            {filament.article !== '' && <span className="muted truncate">{filament.article}</span>}
            <span className="reorder-left">
              {t('filament.reorder.left', {
                free: roughly(Math.max(0, freeMg)),
                missing: roughly(missingMg),
                below: roughly(filament.reorderBelowMg ?? 0),
              })}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
