import { ChevronDown, ChevronRight } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { fold } from '../../store/folded.ts';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { wallWords } from '../../view/printers.ts';
import type { PrinterGroup as Group } from '../../view/printers-groups.ts';

type PrinterGroupProps = Readonly<{ group: Group; folded: boolean; children: ReactNode }>;

/** A collapsible group of printers. Its status summary stays visible when collapsed. */
export function PrinterGroup({ group: { group, ids }, folded, children }: PrinterGroupProps) {
  const words = useWords();
  const name = group === '' ? words.t('printers.filter.noGroup') : group;
  const says = useReplica(({ tables: { printers } }) =>
    wallWords(
      words,
      ids.flatMap((id) => printers.get(id) ?? []),
    ),
  );
  const cards = useId();
  const Icon = folded ? ChevronRight : ChevronDown;
  return (
    <section className="printer-group" aria-label={name}>
      <h2>
        <button
          type="button"
          aria-expanded={!folded}
          aria-controls={cards}
          onClick={() => fold(group, !folded)}
        >
          <Icon aria-hidden size={18} />
          <span className="truncate">{name}</span>
          <span className="muted group-says">{says}</span>
        </button>
      </h2>
      <div id={cards} hidden={folded}>
        {!folded && children}
      </div>
    </section>
  );
}
