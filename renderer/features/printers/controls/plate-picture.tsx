import type { PlateLayout, PlateObject } from '#shared/contract/printer-control.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';

/** This size and the next are shares of the picture's longer side. */
const MARGIN = 0.06;
const FONT_SIZE = 0.05;

function boundsOf(points: PlateObject['outline']) {
  const xs = points.map(([x]) => x);
  const ys = points.map(([, y]) => y);
  const left = Math.min(...xs);
  const back = Math.max(...ys);
  // In SVG, Y runs downwards.
  return { x: left, y: -back, width: Math.max(...xs) - left, height: back - Math.min(...ys) };
}

type PlatePictureProps = Readonly<{
  layout: PlateLayout;
  chosen: readonly string[];
  skipped: readonly string[];
  onToggle: (id: string) => void;
}>;

/** The plate from above, for a pointer. The list beside it has the same numbers, and serves everyone else. */
export function PlatePicture({ layout: { bed, objects }, chosen, skipped, onToggle }: PlatePictureProps) {
  const { t } = useTranslator();
  const placed = objects
    .map((object, index) => ({ ...object, number: index + 1, box: boundsOf(object.outline) }))
    .filter(({ outline }) => outline.length > 2)
    // A small object may lie within a larger one's outline.
    .sort((a, b) => b.box.width * b.box.height - a.box.width * a.box.height);
  if (placed.length === 0) return null;
  const { x, y, width, height } = boundsOf([...(bed ?? []), ...placed.flatMap(({ outline }) => outline)]);
  const size = Math.max(width, height);
  const margin = bed === null ? size * MARGIN : 0;
  return (
    <figure className="plate-picture" aria-hidden>
      <svg viewBox={[x - margin, y - margin, width + 2 * margin, height + 2 * margin].join(' ')}>
        {placed.map(({ id, name, outline, number, box }) => (
          <g
            key={id}
            data-state={skipped.includes(id) ? 'skipped' : chosen.includes(id) ? 'chosen' : 'printing'}
            onClick={() => onToggle(id)}
          >
            <title>{name}</title>
            <polygon points={outline.map(([across, back]) => `${across},${-back}`).join(' ')} />
            <text x={box.x + box.width / 2} y={box.y + box.height / 2} fontSize={size * FONT_SIZE}>
              {number}
            </text>
          </g>
        ))}
      </svg>
      <figcaption className="muted">{t('controls.skip.front')}</figcaption>
    </figure>
  );
}
