import { ChevronDown, ChevronRight } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { setGroupCollapsed } from './collapsed-groups-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatPrinterCounts } from '../../store/replica/printer-selectors.ts';
import type { PrinterGroup as Group } from './group-selectors.ts';
import { summaryIn } from '../../store/live/live-state.ts';
import { useLiveShop } from '../../store/live/use-live-shop.ts';

type PrinterGroupProps = Readonly<{ group: Group; collapsed: boolean; children: ReactNode }>;

/** A collapsible group of printers. Its status summary stays visible when collapsed. */
export function PrinterGroup({ group: { group, ids }, collapsed, children }: PrinterGroupProps) {
  const translator = useTranslator();
  const name = group === '' ? translator.t('printers.filter.noGroup') : group;
  const summary = useLiveShop((shop) =>
    formatPrinterCounts(
      translator,
      ids.flatMap((id) => shop.tables.printers.get(id) ?? []),
      summaryIn(shop),
    ),
  );
  const cardsId = useId();
  const Icon = collapsed ? ChevronRight : ChevronDown;
  return (
    <section className="printer-group" aria-label={name}>
      <h2>
        <button
          type="button"
          aria-expanded={!collapsed}
          aria-controls={cardsId}
          onClick={() => setGroupCollapsed(group, !collapsed)}
        >
          <Icon aria-hidden size={18} />
          <span className="truncate">{name}</span>
          <span className="muted group-summary">{summary}</span>
        </button>
      </h2>
      <div id={cardsId} hidden={collapsed}>
        {!collapsed && children}
      </div>
    </section>
  );
}
