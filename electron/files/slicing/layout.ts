/**
 * Arranges copies of one shape in rows, which may be staggered. Pure.
 *
 * PrusaSlicer's own arrangement sees only the model's outline and the whole bed, so it leaves no room for a skirt, a brim
 * or supports, and cannot keep to a part of the bed.
 */
import { sumBy } from '#shared/lib/arrays.ts';
import { dot, type Outline, reachOf, type Vector } from '../slicer/hull.ts';

/** The room that a copy takes, in mm along a unit vector in the model's own axes. */
export type Shape = Readonly<{
  /** How far it extrudes from its origin, with its skirt, brim and supports. */
  reach: (direction: Vector) => number;
  /** How far from its origin the next copy's has to be. */
  pitch: (direction: Vector) => number;
}>;

/** Where the copies' origins lie. All of them may be turned anticlockwise by a right angle. */
export type Layout = Readonly<{ isTurned: boolean; places: readonly Vector[] }>;

/** The points that reach no further than `limit` along `normal`. */
type Side = Readonly<{ normal: Vector; limit: number }>;
/** The points that are within all of these. */
export type Room = readonly Side[];

const ROUNDING_MM = 1e-6;
const FAR_MM = 1e5;
/** Half a turn, including both axes. Two copies are apart if they are along one of these. */
const DIRECTIONS = Array.from({ length: 36 }, (_, n): Vector => {
  const angle = (n * Math.PI) / 36;
  return [Math.cos(angle), Math.sin(angle)];
});
/** The share of the pitch by which each row is shifted against the last. */
const STAGGERS = [0, 1 / 2, 1 / 4, 3 / 4, 1 / 8, 3 / 8, 5 / 8, 7 / 8];
/** The share of the pitch by which the rows start inside the room, which matters on a round bed. */
const INSETS = [0, 1 / 4, 1 / 2, 3 / 4];
/** The rows that may lie beside one copy, if it is thin and slanted. */
const NEAR_ROWS = [1, 2, 3, 4, 5, 6, 7, 8];

export const edgesOf = (polygon: Outline) =>
  polygon.map((from, n) => [from, polygon[n + 1] ?? polygon[0] ?? from] as const);

/** The inside of a polygon. Of a concave one, that is only the part from which every side can be seen. */
export function roomIn(polygon: Outline): Room {
  const edges = edgesOf(polygon);
  const sign = Math.sign(sumBy(edges, ([a, b]) => a[0] * b[1] - a[1] * b[0]));
  return edges.flatMap(([a, b]) => {
    const length = sign * Math.hypot(b[0] - a[0], b[1] - a[1]);
    const normal: Vector = [(b[1] - a[1]) / length, (a[0] - b[0]) / length];
    return length === 0 ? [] : { normal, limit: dot(normal, a) };
  });
}

export const rectangle = (left: number, front: number, right: number, back: number): Outline => [
  [left, front],
  [right, front],
  [right, back],
  [left, back],
];

export const isWithin = (points: Outline, room: Room): boolean =>
  room.every(({ normal, limit }) => reachOf(points, normal) <= limit + 10 * ROUNDING_MM);

/** The corners of a room. None if it is empty. */
export function cornersOf(room: Room): Outline {
  const cut = (polygon: Outline, { normal, limit }: Side) =>
    edgesOf(polygon).flatMap(([a, b]): Vector[] => {
      const from = dot(a, normal) - limit;
      const to = dot(b, normal) - limit;
      const share = from / (from - to);
      const crossing: Vector = [a[0] + share * (b[0] - a[0]), a[1] + share * (b[1] - a[1])];
      return [...(from <= 0 ? [a] : []), ...(from * to < 0 ? [crossing] : [])];
    });
  return room.reduce(cut, rectangle(-FAR_MM, -FAR_MM, FAR_MM, FAR_MM));
}

const rangeOf = (points: Outline, [x, y]: Vector) =>
  [-reachOf(points, [-x, -y]), reachOf(points, [x, y])] as const;

export function middleOf(points: Outline): Vector {
  const [left, right] = rangeOf(points, [1, 0]);
  const [front, back] = rangeOf(points, [0, 1]);
  return [(left + right) / 2, (front + back) / 2];
}

/** The largest rectangle within the bed's extent that has the same middle as the room. */
export function around(room: Room, bed: Outline): Room {
  const [x, y] = middleOf(cornersOf(room));
  const [left, right] = rangeOf(bed, [1, 0]);
  const [front, back] = rangeOf(bed, [0, 1]);
  const dx = Math.min(x - left, right - x);
  const dy = Math.min(y - front, back - y);
  return roomIn(rectangle(x - dx, y - dy, x + dx, y + dy));
}

/** A direction on the bed in the model's axes, and the reverse. */
const toModel = ([x, y]: Vector, isTurned: boolean): Vector => (isTurned ? [y, -x] : [x, y]);
export const toBed = ([x, y]: Vector, isTurned: boolean): Vector => (isTurned ? [-y, x] : [x, y]);

/** Every pattern of rows along `along` that fills a room for origins, the plainest first. */
function* patterns(room: Room, pitchOf: Shape['pitch'], along: Vector): Generator<Vector[]> {
  const across: Vector = [along[1], along[0]];
  const gaps = DIRECTIONS.map((direction) => {
    const sign = dot(direction, across) < 0 ? -1 : 1;
    return { a: sign * dot(direction, along), b: sign * dot(direction, across), mm: pitchOf(direction) };
  });
  const step = Math.min(...gaps.map(({ a, mm }) => mm / Math.abs(a)));
  const length = pitchOf(along);
  const height = pitchOf(across);
  /** How far across a copy has to be that is this far along. */
  const clearance = (offset: number) =>
    Math.abs(offset) >= length - ROUNDING_MM
      ? 0
      : Math.min(...gaps.map(({ a, b, mm }) => (b > ROUNDING_MM ? (mm - offset * a) / b : Infinity)));
  const neighbours = Math.ceil(length / step) + 1;
  const corners = cornersOf(room);
  const [start, end] = rangeOf(corners, along);
  const [bottom, top] = rangeOf(corners, across);
  const insets = room.every(({ normal }) => normal[0] * normal[1] === 0) ? [0] : INSETS;

  for (const stagger of STAGGERS) {
    let rise = height / NEAR_ROWS.length;
    for (const row of NEAR_ROWS)
      for (let n = -neighbours; n <= neighbours; n++)
        rise = Math.max(rise, clearance((((row * stagger) % 1) + n) * step) / row);
    for (const first of insets)
      for (const inset of insets) {
        const places: Vector[] = [];
        for (let row = 0, b = bottom + first * rise; b <= top + ROUNDING_MM; row++, b += rise)
          for (let a = start + ((inset + row * stagger) % 1) * step; a <= end + ROUNDING_MM; a += step)
            places.push(along[0] === 1 ? [a, b] : [b, a]);
        yield places.filter((place) => isWithin([place], room));
      }
  }
}

/** Keeps the places that lie closest together, and moves them to the middle if there is room. */
function gather(places: readonly Vector[], count: number, room: Room): Vector[] {
  const [x, y] = middleOf(cornersOf(room));
  const distance = (place: Vector) => Math.max(Math.abs(place[0] - x), Math.abs(place[1] - y));
  const nearest = new Set(places.toSorted((a, b) => distance(a) - distance(b)).slice(0, count));
  const kept = places.filter((place) => nearest.has(place));
  const middle = middleOf(kept);
  const centred = kept.map((place): Vector => [place[0] + x - middle[0], place[1] + y - middle[1]]);
  return isWithin(centred, room) ? centred : kept;
}

/** Places as many of the wanted copies as fit, which may be none. They are turned only if more fit that way. */
export function arrange(shape: Shape, room: Room, wanted: number): Layout {
  let best = { isTurned: false, places: [] as Vector[], origins: room };
  for (const isTurned of [false, true]) {
    const origins = room.map(({ normal, limit }) => ({
      normal,
      limit: limit - shape.reach(toModel(normal, isTurned)) + ROUNDING_MM,
    }));
    const corners = cornersOf(origins);
    const [corner] = corners;
    if (corner === undefined) continue;
    if (best.places.length === 0) best = { isTurned, places: [corner], origins };
    const pitchOf = (direction: Vector) => shape.pitch(toModel(direction, isTurned));
    for (const along of [
      [1, 0],
      [0, 1],
    ] as const)
      for (const places of patterns(origins, pitchOf, along)) {
        if (best.places.length >= wanted) break;
        if (places.length > best.places.length) best = { isTurned, places, origins };
      }
  }
  const { isTurned, places, origins } = best;
  return { isTurned, places: places.length > 0 ? gather(places, wanted, origins) : [] };
}
