import { type CSSProperties, memo } from 'react';
import { routeHref } from '../../../shell/route.ts';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { Layer } from '../live/live-progress.tsx';
import { SimulatedMark, StaleMark, Temperatures } from '../live/readings.tsx';
import { PrinterPicture } from '../tile/printer-picture.tsx';
import { Lines, ProgressFigures, ProgressLine, StateBand } from '../tile/tile-parts.tsx';
import { useCondition } from '../use-condition.ts';

/** A printer on the wall. Subscribes only to its own records. */
export const WallTile = memo(function WallTile({ id }: Readonly<{ id: string }>) {
  const { t, printerName } = useTranslator();
  const condition = useCondition(id);
  const isStale = useLive(({ statuses }) => statuses.get(id)?.stale);
  if (!condition) return null;
  const { tone, title, item } = condition;
  return (
    <article
      className="tile"
      data-tone={tone}
      data-drop={id}
      aria-label={t('printers.card', { printer: id })}
      // `CSSProperties` does not include custom properties.
      style={{ '--letters': title.length } as CSSProperties}
    >
      <div className="tile-head">
        <h2 className="truncate">
          <a href={routeHref('printers', id)}>{printerName(id)}</a>
        </h2>
        <SimulatedMark printer={id} />
      </div>
      <StateBand condition={condition} />
      <div className="tile-body">
        <div className="printer-lines">
          <Lines printer={id} condition={condition} />
        </div>
        <PrinterPicture printer={id} place="wall" />
      </div>
      {/* The reason and the picture need the room. */}
      {item === null && (
        <div className="tile-live">
          <ProgressFigures printer={id} />
          <ProgressLine printer={id} />
          <div className="tile-readings">
            {isStale ? <StaleMark printer={id} /> : <Temperatures printer={id} compact />}
            <Layer printer={id} />
          </div>
        </div>
      )}
    </article>
  );
});
