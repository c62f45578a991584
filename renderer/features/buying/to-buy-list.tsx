import { ShoppingCart } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { productName } from '#shared/contract/refusal-messages.ts';
import { NO_USE } from '#shared/domain/buying/recent-use.ts';
import { byUrgency, filamentToBuy, partsToBuy, type Purchase } from '#shared/domain/buying/to-buy.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { Swatch } from '../../components/swatch.tsx';
import { poll } from '../../lib/poll.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { PurchaseActions } from './purchase-actions.tsx';
import { inKnownOrder } from './steady-order.ts';

const REFRESH_MS = 60_000;
/** Keeps the rest of the screen in view. */
const FIRST_ROWS = 5;

/** The archives are on the workstation. Until it answers, the list goes by open work and reorder levels. */
function useRecentUse() {
  const { request } = useClients();
  const connection = useReplica((replica) => replica.connection);
  const [use, setUse] = useState(NO_USE);
  useEffect(
    () =>
      poll(async (signal) => {
        const answer = await request('recentUse', {}).catch(() => null);
        if (answer !== null && !signal.aborted) setUse(answer);
      }, REFRESH_MS),
    [request, connection],
  );
  return use;
}

const keyOf = (purchase: Purchase) =>
  `${purchase.kind}/${purchase.kind === 'part' ? purchase.part.id : purchase.kind === 'filament' ? purchase.filament.id : [purchase.material, purchase.colour].join()}`;

/** The filament or the bought parts that will run out. Hidden if there are none. */
export function ToBuyList({ of }: Readonly<{ of: 'filament' | 'parts' }>) {
  const { t, number } = useTranslator();
  const shop = useReplica(
    useShallow(({ tables: { filaments, spools, jobs, printers, parts, orders } }) => ({
      filaments,
      spools,
      jobs,
      printers,
      parts,
      orders,
    })),
  );
  const use = useRecentUse();
  const purchases = useMemo(
    (): Purchase[] => (of === 'parts' ? partsToBuy : filamentToBuy)(shop, use).toSorted(byUrgency),
    [of, shop, use],
  );
  const [showsAll, showAll] = useState(false);
  // Once a person works through the list, a row that they have marked must not make way for the next.
  const [known, setKnown] = useState<readonly string[]>([]);
  const byKey = new Map(purchases.map((purchase) => [keyOf(purchase), purchase]));
  const keys = inKnownOrder(known, [...byKey.keys()]);
  const hold = () => setKnown(keys);
  if (purchases.length === 0) return null;
  return (
    <section className="to-buy" aria-label={t('buying.title')}>
      <h2 className="section-title">
        <ShoppingCart size={15} />
        {t('buying.title')} <span>{number(purchases.length)}</span>
        {purchases.length > FIRST_ROWS && (
          <button
            type="button"
            className="button"
            aria-expanded={showsAll}
            onClick={() => showAll(!showsAll)}
          >
            {t(showsAll ? 'buying.showFewer' : 'buying.showAll')}
          </button>
        )}
      </h2>
      <ul onPointerDownCapture={hold} onFocusCapture={hold}>
        {keys.slice(0, showsAll ? undefined : FIRST_ROWS).map((key) => (
          <Row key={key} purchase={byKey.get(key) as Purchase} />
        ))}
      </ul>
    </section>
  );
}

function Row({ purchase }: Readonly<{ purchase: Purchase }>) {
  const translator = useTranslator();
  const filament = purchase.kind === 'filament' ? purchase.filament : undefined;
  const name =
    purchase.kind === 'part'
      ? purchase.part.name
      : purchase.kind === 'filament'
        ? productName(purchase.filament)
        : formatMaterial(translator, purchase);
  return (
    <li aria-label={name}>
      <span className="product">
        {filament && <Swatch hex={filament.hex} colour={filament.colour} more={filament.moreHexes} />}
        {purchase.kind === 'material' && <Swatch colour={purchase.colour} />}
        <span className="wrap">{joinFacts(name, filament?.article)}</span>
      </span>
      <span className="to-buy-facts">{formatLevel(translator, purchase)}</span>
      <PurchaseActions key={purchase.packsToOrder} purchase={purchase} name={name} />
    </li>
  );
}

/** Such as `1.5 kg free · 1 kg a week · about 10 days left`. */
function formatLevel({ t, number, roundedWeight }: Translator, purchase: Purchase): string {
  const { kind, free, perWeek, daysLeft, reorderBelow } = purchase;
  const amountOf = (value: number) => (kind === 'part' ? number(Math.ceil(value)) : roundedWeight(value));
  const short =
    kind === 'part'
      ? t('buying.short', { amount: amountOf(-free) })
      : t('materials.shortForJobs', { missing: amountOf(-free) });
  return joinFacts(
    free < 0 ? short : t('buying.free', { amount: amountOf(free) }),
    free >= 0 && free < reorderBelow && t('buying.minimum', { amount: amountOf(reorderBelow) }),
    perWeek > 0 && t('buying.perWeek', { amount: amountOf(perWeek) }),
    free > 0 && daysLeft !== null && t('buying.daysLeft', { count: daysLeft }),
  );
}
