import { memo } from 'react';
import { useIncrementalRender } from '../../../components/use-incremental-render.tsx';
import { useSteadyOrder } from '../use-steady-order.ts';
import { PrinterTile } from './printer-tile.tsx';

/** Tiles rendered per batch. */
const BATCH_SIZE = 40;

type PrinterTilesProps = Readonly<{ ids: readonly string[]; filter: unknown; roomy: boolean }>;

export const PrinterTiles = memo(function PrinterTiles({ ids, filter, roomy }: PrinterTilesProps) {
  const [shown, handlers] = useSteadyOrder(ids, filter);
  const [count, sentinel] = useIncrementalRender(shown.length, BATCH_SIZE);
  return (
    <>
      <div className="printer-tiles" data-roomy={roomy} {...handlers}>
        {shown.slice(0, count).map((id) => (
          <PrinterTile key={id} id={id} roomy={roomy} />
        ))}
      </div>
      {sentinel}
    </>
  );
});
