import { memo } from 'react';
import { useGrowing } from '../../parts/growing.tsx';
import { useFolded } from '../../store/folded.ts';
import { beginningOf, type PrinterGroup as PrinterGroupOf } from '../../view/printers-groups.ts';
import { PrinterCard } from './printer-card.tsx';
import { PrinterGroup } from './printer-group.tsx';

/** Cards rendered per batch. */
const STEP = 40;

type PrinterCardsProps = Readonly<{
  groups: readonly PrinterGroupOf[];
  /** False if the shop has only one group. */
  headed: boolean;
}>;

/** Printer cards, grouped if there are several groups. */
export const PrinterCards = memo(function PrinterCards({ groups, headed }: PrinterCardsProps) {
  const folded = useFolded(({ groups }) => groups);
  const [drawn, end] = useGrowing(
    groups.reduce((count, { ids }) => count + ids.length, 0),
    STEP,
  );
  if (!headed)
    return (
      <>
        <Cards ids={groups.flatMap(({ ids }) => ids).slice(0, drawn)} level={2} />
        {end}
      </>
    );
  const shown = beginningOf(groups, folded, drawn);
  return (
    <>
      {groups.map((group, at) => (
        <PrinterGroup key={group.group} group={group} folded={folded.has(group.group)}>
          <Cards ids={shown[at]?.ids ?? []} level={3} />
        </PrinterGroup>
      ))}
      {end}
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
