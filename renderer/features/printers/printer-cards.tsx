import { memo } from 'react';
import { useIncrementalRender } from '../../components/use-incremental-render.tsx';
import { useCollapsedGroups } from './collapsed-groups-store.ts';
import { truncateGroups, type PrinterGroup as PrinterGroupOf } from './group-selectors.ts';
import { PrinterCard } from './printer-card.tsx';
import { PrinterGroup } from './printer-group.tsx';

/** Cards rendered per batch. */
const BATCH_SIZE = 40;

type PrinterCardsProps = Readonly<{
  groups: readonly PrinterGroupOf[];
  /** False if the shop has only one group. */
  showHeadings: boolean;
}>;

/** Printer cards, grouped if there are several groups. */
export const PrinterCards = memo(function PrinterCards({ groups, showHeadings }: PrinterCardsProps) {
  const collapsed = useCollapsedGroups(({ groups }) => groups);
  const [renderedCount, sentinel] = useIncrementalRender(
    groups.reduce((count, { ids }) => count + ids.length, 0),
    BATCH_SIZE,
  );
  if (!showHeadings)
    return (
      <>
        <Cards ids={groups.flatMap(({ ids }) => ids).slice(0, renderedCount)} level={2} />
        {sentinel}
      </>
    );
  const shown = truncateGroups(groups, collapsed, renderedCount);
  return (
    <>
      {groups.map((group, index) => (
        <PrinterGroup key={group.group} group={group} collapsed={collapsed.has(group.group)}>
          <Cards ids={shown[index]?.ids ?? []} level={3} />
        </PrinterGroup>
      ))}
      {sentinel}
    </>
  );
});

function Cards({ ids, level }: Readonly<{ ids: readonly string[]; level: 2 | 3 }>) {
  return (
    <div className="wall">
      {ids.map((id) => (
        <PrinterCard key={id} id={id} level={level} />
      ))}
    </div>
  );
}
