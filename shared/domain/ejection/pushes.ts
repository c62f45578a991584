/**
 * Finds the moves in plain G-code that push parts off the bed. It runs in `apply`, so it uses no trigonometry, which
 * runtimes round differently.
 */
import type { PlateObject } from '../files/schema.ts';
import { commandsIn, effectsOf, type GcodeCommand, Toolhead } from './gcode.ts';
import type { KnownCommands } from './schema.ts';

/** The lowest and highest X, and then Y, in mm. */
export type Rectangle = readonly [x: Range, y: Range];
type Range = readonly [min: number, max: number];
type Point = readonly [x: number, y: number];

/** A straight move with the nozzle no higher than `heightMm`. */
export type Push = Readonly<{ from: Point; to: Point; heightMm: number }>;

/**
 * A push has to end within this distance of the bed's edge. Many scripts stop at Y1, but one that stops at Y25 leaves a
 * small part standing.
 */
const EDGE_MM = 2;
/** The tolerance for an object's footprint, which is rounded outwards. */
const ROUNDING_MM = 1;
/**
 * The commands after which the path cannot be followed as straight lines: arcs, inches, offsets, the
 * firmware's own moves, Marlin's macros (`M810`) and Bambu Lab's conditions (`M622`).
 */
const HIDES_PATH =
  /^(?:G(?:[23]|12|20|27|38\S*|5[3-9]?|6[18]|150\S*)|M(?:125|206|428|622|81\d)|SET_GCODE_OFFSET)$/;

function hidesPath(command: GcodeCommand, known: KnownCommands | undefined): boolean {
  if (/^G\d/.test(command.name) || HIDES_PATH.test(command.name)) return HIDES_PATH.test(command.name);
  return effectsOf(command, known).some((effect) => effect === 'unknown' || effect.startsWith('move'));
}

const minus = (a: Point, b: Point): Point => [a[0] - b[0], a[1] - b[1]];
const dot = (a: Point, b: Point) => a[0] * b[0] + a[1] * b[1];
const cross = (a: Point, b: Point) => a[0] * b[1] - a[1] * b[0];
const lengthOf = ({ from, to }: Push) => Math.sqrt(dot(minus(to, from), minus(to, from)));

function continues({ from, to }: Push, next: Push): boolean {
  const step = minus(to, from);
  const nextStep = minus(next.to, next.from);
  return to.join() === next.from.join() && cross(step, nextStep) === 0 && dot(step, nextStep) > 0;
}

const retraces = ({ from, to, heightMm }: Push, next: Push) =>
  [to, from].join() === [next.from, next.to].join() && next.heightMm >= heightMm;

/** The moves below `topMm` whose ends are known, or null if a command may move the head in a way that cannot be seen. */
export function movesBelow(gcode: string, topMm: number, known?: KnownCommands): Push[] | null {
  const head = new Toolhead();
  const moves: Push[] = [];
  for (const command of commandsIn(gcode)) {
    if (hidesPath(command, known)) return null;
    const { X, Y, Z } = head.position;
    head.run(command);
    // Marlin and Klipper may lift the head before they home X or Y.
    if (command.name === 'G28' || effectsOf(command, known).includes('homeZ')) head.position.Z = NaN;
    const to = [head.position.X, head.position.Y] as const;
    const move = { from: [X, Y], to, heightMm: Math.max(Z, head.position.Z) } as const;
    const step = minus(to, move.from);
    if (!(dot(step, step) > 0 && move.heightMm < topMm)) continue;
    const last = moves.at(-1);
    // A move back along the same line is skipped, since it meets no part.
    if (last && retraces(last, move)) continue;
    if (last === undefined || !continues(last, move)) moves.push(move);
    else moves.splice(-1, 1, { from: last.from, to, heightMm: Math.max(last.heightMm, move.heightMm) });
  }
  return moves;
}

/** Whether a move ends at an edge of the bed that it was heading for, rather than running along. */
export function leavesBed({ from, to }: Push, bed: Rectangle): boolean {
  const step = minus(to, from);
  return ([0, 1] as const).some(
    (axis) =>
      2 * Math.abs(step[axis]) >= Math.abs(step[axis === 0 ? 1 : 0]) &&
      (step[axis] < 0 ? to[axis] <= bed[axis][0] + EDGE_MM : to[axis] >= bed[axis][1] - EDGE_MM),
  );
}

/**
 * Whether all the long moves stop short of the bed's edge. Short moves are ignored: a step sideways to the
 * next lane may well end at an edge, but pushes nothing.
 */
export function endsOnBed(moves: readonly Push[], bed: Rectangle): boolean {
  const longest = Math.max(...moves.map(lengthOf));
  return moves.length > 0 && !moves.some((move) => lengthOf(move) >= longest / 2 && leavesBed(move, bed));
}

/** Whether a push begins behind an object, and meets its middle below its top. A glancing blow only turns a part. */
export function reaches(push: Push, { x, y, heightMm }: PlateObject, widthMm: number): boolean {
  const step = minus(push.to, push.from);
  const length = lengthOf(push);
  const ahead = x.flatMap((cornerX) =>
    y.map((cornerY) => dot(minus([cornerX, cornerY], push.from), step) / length),
  );
  const middle = minus([(x[0] + x[1]) / 2, (y[0] + y[1]) / 2], push.from);
  return (
    push.heightMm < heightMm &&
    Math.abs(cross(step, middle)) / length <= widthMm / 2 &&
    Math.min(...ahead) >= -ROUNDING_MM &&
    Math.min(...ahead) < length + EDGE_MM
  );
}

/**
 * The rectangles that are completely cleared by pushes along X or Y. Neighbouring lanes in the same direction
 * are joined.
 * @param roomMm how much to leave out at the start of each push
 */
export function sweptAreas(pushes: readonly Push[], widthMm: number, roomMm = 0): Rectangle[] {
  return ([0, 1] as const).flatMap((along) =>
    [1, -1].flatMap((sign) => {
      const across = along === 0 ? 1 : 0;
      const lanes = pushes
        .filter(({ from, to }) => from[across] === to[across] && sign * (to[along] - from[along]) > 0)
        .map(({ from }) => ({ at: from[across], start: sign * from[along] + roomMm }))
        .sort((a, b) => a.at - b.at);
      // Each lane's start is tried as the start of the area, so that a short push does not shorten the long ones beside
      // it.
      return [...new Set(lanes.map(({ start }) => start))].flatMap((start) => {
        const bands: [number, number][] = [];
        for (const { at } of lanes.filter((lane) => lane.start <= start)) {
          const last = bands.at(-1);
          if (last && at - widthMm / 2 <= last[1]) last[1] = at + widthMm / 2;
          else bands.push([at - widthMm / 2, at + widthMm / 2]);
        }
        const length: Range = sign > 0 ? [start, Infinity] : [-Infinity, -start];
        return bands.map((band): Rectangle => (along === 0 ? [length, band] : [band, length]));
      });
    }),
  );
}

export const contains = (outer: Rectangle, inner: Rectangle): boolean =>
  ([0, 1] as const).every((axis) => inner[axis][0] >= outer[axis][0] && inner[axis][1] <= outer[axis][1]);
