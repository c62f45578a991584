import { formatMadeOf } from '#shared/contract/blocker-messages.ts';
import { goodPartsOn } from '#shared/domain/jobs/parts.ts';
import type { Print } from '#shared/domain/model.ts';
import { neededParts, type Order, type OrderItem } from '#shared/domain/orders/schema.ts';
import { stockKey } from '#shared/domain/parts/stock.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { useRunCommand } from '../../../store/commands/command-context.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useTable } from '../../../store/replica/replica-store.ts';
import { asOneCommand } from '../../files/queue-plates.ts';
import { comparedWith, requiredBy } from '../colours.ts';
import { useCatalogue } from '../line-name.tsx';

const partsOn = (print: Print) => (print.outcome === 'running' ? print.parts : goodPartsOn(print));

/** The item's prints in another colour or material, which a person can accept while the order lacks parts. */
export function Substitutes({ order, item }: Readonly<{ order: Order; item: OrderItem }>) {
  const translator = useTranslator();
  const { t } = translator;
  const runCommand = useRunCommand();
  const required = requiredBy(useCatalogue(), item);
  const prints = [...useTable('prints').values()].filter(
    (print) => print.substitute && item.jobs.some((id) => id === print.job) && partsOn(print) > 0,
  );
  if (neededParts(order, item) <= 0) return null;
  return [...Map.groupBy(prints, ({ outcome, madeOf }) => outcome + stockKey(madeOf ?? required))].map(
    ([key, group]) => {
      const [first] = group;
      if (!first?.madeOf) return null;
      const accept = asOneCommand(group.map(({ id }) => ({ type: 'print.accept', id })));
      return (
        <div key={key} className="card order-substitute">
          <p className="file">
            {t(`orderScreens.page.${first.outcome === 'running' ? 'printingOther' : 'printedOther'}`, {
              name: item.name,
              count: sumBy(group, partsOn),
              colour: formatMadeOf(translator, comparedWith(required, first.madeOf)),
            })}
          </p>
          <Allowed needs="print.accept">
            <button type="button" className="button" onClick={() => runCommand(accept, `order:${order.id}`)}>
              {t('orderScreens.page.accept')}
            </button>
          </Allowed>
        </div>
      );
    },
  );
}
