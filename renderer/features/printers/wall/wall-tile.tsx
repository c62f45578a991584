import { memo } from 'react';
import { FileName } from '../../../components/file-name.tsx';
import { ifShort } from '../../../lib/if-short.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { StaleMark } from '../live/readings.tsx';
import { PrinterLink } from '../printer-link.tsx';
import { PrinterPicture } from '../tile/printer-picture.tsx';
import { useProgress } from '../tile/tile-parts.tsx';
import { useCondition } from '../use-condition.ts';

/** About two lines of a tile. */
const MAX_NAME = 48;

/** A printer on the wall. Subscribes only to its own records. */
export const WallTile = memo(function WallTile({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const condition = useCondition(id);
  const progress = useProgress(id);
  if (!condition) return null;
  const { tone, title, file } = condition;
  // The bar already says that it is printing.
  const timeLeft = tone === 'printing' && progress?.time;
  return (
    <article
      className="tile"
      data-tone={tone}
      data-drop={id}
      aria-label={t('printers.card', { printer: id })}
    >
      <header>
        <h2>
          <PrinterLink printer={id} />
        </h2>
        {progress?.part}
      </header>
      <p className="tile-part">
        <FileName file={ifShort(file, MAX_NAME)} />
      </p>
      <PrinterPicture printer={id} camera="wall" />
      {condition.item === null && <StaleMark printer={id} />}
      <p className="state-band" data-tone={tone}>
        {timeLeft || title}
      </p>
    </article>
  );
});
