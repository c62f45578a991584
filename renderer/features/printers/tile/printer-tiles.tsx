import { memo, useLayoutEffect, useRef } from 'react';
import { useIncrementalRender } from '../../../components/use-incremental-render.tsx';
import { useSteadyOrder } from '../use-steady-order.ts';
import { PrinterTile } from './printer-tile.tsx';

/** Tiles rendered per batch. */
const BATCH_SIZE = 40;

/** Up to this many printers fit a laptop's screen with their cameras. */
export const FEW_PRINTERS = 6;

type PrinterTilesProps = Readonly<{
  ids: readonly string[];
  filter: unknown;
  roomy: boolean;
  camera?: 'grid';
}>;

export const PrinterTiles = memo(function PrinterTiles({ ids, filter, roomy, camera }: PrinterTilesProps) {
  const [shown, handlers] = useSteadyOrder(ids, filter);
  const [count, sentinel] = useIncrementalRender(shown.length, BATCH_SIZE);
  const tiles = useRef<HTMLDivElement>(null);
  const order = shown.join();
  // A tile that is put right moves down, and would take the keyboard's focus out of sight.
  useLayoutEffect(() => {
    tiles.current?.querySelector(':focus-visible')?.scrollIntoView({ block: 'nearest' });
  }, [order]);
  return (
    <>
      <div ref={tiles} className="printer-tiles" data-roomy={roomy} {...handlers}>
        {shown.slice(0, count).map((id) => (
          <PrinterTile key={id} id={id} roomy={roomy} camera={camera ?? (roomy ? 'card' : undefined)} />
        ))}
      </div>
      {sentinel}
    </>
  );
});
