/** The space that a print takes up, and the space that its printer profile offers. All in millimetres. */
import type { Fields } from './fields.ts';

type Range = readonly [min: number, max: number];

/** In the printer's coordinates. Height is measured from the plate. */
export interface Box {
  x?: Range;
  y?: Range;
  height?: number;
}

/** The lowest and highest value. Undefined if there are none, or one is not finite. */
export function range(values: readonly number[]): Range | undefined {
  if (values.length === 0 || !values.every(Number.isFinite)) return undefined;
  return [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
}

/** The bounding box of the points in the text, written as `1x2` or `[1,2]`. */
export function outline(text = ''): Box {
  const points = [...text.matchAll(/(?:^|[,[])(-?[\d.]{1,20})(?:x|, ?)(-?[\d.]{1,20})(?=$|[,\]])/g)];
  return { x: range(points.map(([, x]) => Number(x))), y: range(points.map(([, , y]) => Number(y))) };
}

/** The objects that Slic3r's descendants declare, which leaves out purge lines. */
export function objectOutline(fields: Fields, gcode: string): Box {
  const plater = /"boundingbox_center":\[([^\]]{1,99})\],"boundingbox_size":\[([^\]]{1,99})\]/.exec(
    fields.first('plater') ?? '',
  );
  if (plater) {
    const [centre = [], size = []] = plater.slice(1).map((numbers) => numbers.split(',').map(Number));
    const [x, y] = [0, 1].map((axis) =>
      range([-0.5, 0.5].map((half) => Number(centre[axis]) + half * Number(size[axis]))),
    );
    return { x, y };
  }
  const declared = fields.first('objects_info') ?? gcode.match(/^EXCLUDE_OBJECT_DEFINE .*/gm)?.join(' ');
  return outline(declared?.match(/(?:"polygon":|POLYGON=)[-\d.,[\] ]*/g)?.join(' '));
}

const size = (extent: Range | undefined) => extent && extent[1] - extent[0];

/**
 * The bed size that a print needs along one axis. It errs on the small side, because nobody can overrule "too large".
 */
function requiredSize(print: Range | undefined, bed: Range | undefined): number | undefined {
  if (!print) return undefined;
  const [min, max] = print;
  if (!bed) return max - Math.min(min, 0);
  // Slicers keep objects on the bed, so these are not the printer's coordinates.
  if (min < bed[0] - 1 || max > bed[1] + 1) return undefined;
  const isCentred = Math.abs(bed[0] + bed[1]) < 1;
  return Math.min(isCentred ? 2 * Math.max(-min, max) : max - Math.max(bed[0], 0), bed[1] - bed[0]);
}

function toVolume(...sizes: (number | undefined)[]) {
  const [widthMm = null, depthMm = null, heightMm = null] = sizes.map((mm = 0) =>
    mm >= 0.1 && mm <= 10_000 ? Math.round(mm * 10) / 10 : null,
  );
  return (widthMm ?? depthMm ?? heightMm) === null ? undefined : { widthMm, depthMm, heightMm };
}

/** A plate's `buildVolume` and `requiredVolume`, as far as they are known. */
export function volumes(bed: Box = {}, print: Box = {}) {
  const buildVolume = toVolume(size(bed.x), size(bed.y), bed.height);
  const requiredVolume = toVolume(requiredSize(print.x, bed.x), requiredSize(print.y, bed.y), print.height);
  return { ...(buildVolume && { buildVolume }), ...(requiredVolume && { requiredVolume }) };
}
