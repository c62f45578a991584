/** What a profile of Bambu Studio or OrcaSlicer means for a plate's layout. Pure. */
import { MAX_MIXED_OBJECTS } from '#shared/domain/parts/schema.ts';
import { GAP_MM } from '#shared/domain/slicing/packing.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { type Outline, reachOf, type Vector } from '../../slicer/hull.ts';
import { Head, MAX_REACH_MM } from '../../usage/head.ts';
import { parameters } from '../../usage/text.ts';
import { cornersOf, edgesOf, isWithin, middleOf, type Room, roomIn } from '../layout.ts';
import type { PlateSettings } from '../slicer.ts';
import type { Member } from './call.ts';
import type { Settings } from '../gcode.ts';
import { listOf } from './settings.ts';

const SIDES: readonly Vector[] = [
  [0, -1],
  [-1, 0],
  [1, 0],
  [0, 1],
];
/** A line that primes the nozzle further inside than this follows the objects, and keeps clear of them by itself. */
const PRIMING_STRIP_MM = 20;
const PRIMING_GAP_MM = 2;
const MAX_BEDS = 4;

export const pointsOf = (settings: Settings, key: string): Outline =>
  listOf(settings, key).flatMap((point): Vector[] => {
    const [x = NaN, y = NaN] = point.split('x').map(Number);
    return Math.abs(x) < MAX_REACH_MM && Math.abs(y) < MAX_REACH_MM ? [[x, y]] : [];
  });

/** Where an obstacle begins, as seen from the middle of the bed towards one side. */
const startOf = (obstacle: Outline, [x, y]: Vector) => -reachOf(obstacle, [-x, -y]);

const areaOf = (corners: Outline) =>
  Math.abs(
    sumBy([...corners.entries()], ([position, [x, y]]) => {
      const [nextX, nextY] = corners.at(position - 1) ?? [x, y];
      return x * nextY - y * nextX;
    }),
  );

/** The largest few rooms, without any that lies in another. */
function largestOf(rooms: readonly Room[]): Room[] {
  const sorted = rooms.toSorted((a, b) => areaOf(cornersOf(b)) - areaOf(cornersOf(a)));
  const isNew = (room: Room, rank: number) =>
    !sorted.slice(0, rank).some((larger) => isWithin(cornersOf(room), larger));
  return sorted.filter(isNew).slice(0, MAX_BEDS);
}

/**
 * What is left around the middle once strips with the obstacles are cut off, the largest first. An X1's 18 × 28 mm corner
 * costs 18 mm on the left, or 28 mm in front. Each edge is cut off by itself, because one outline may be a frame around the
 * bed, or join several corners.
 */
function without(whole: Room, middle: Vector, obstacles: readonly Outline[]): Room[] {
  const edges = obstacles.filter(({ length }) => length >= 3).flatMap(edgesOf);
  return edges.reduce(
    (rooms, edge) => {
      const cuts = SIDES.map((normal) => ({ normal, limit: startOf(edge, normal) })).filter((cut) =>
        isWithin([middle], [cut]),
      );
      const cutOff = (room: Room) =>
        cuts.some((cut) => isWithin(cornersOf(room), [cut]))
          ? [room]
          : cuts.map((cut) => [...room.filter(({ normal }) => normal !== cut.normal), cut]);
      return largestOf(rooms.flatMap(cutOff));
    },
    [whole],
  );
}

/** Keeps objects off the lines that the start code draws along an edge, such as the front 12 mm of an X1's bed. */
function besidePriming(bed: Outline, start: readonly string[]): Room {
  const head = new Head();
  return start.flatMap((command) => {
    if (/^G9[01]$/.test(command)) head.isRelative = command === 'G91';
    if (!/^G[01] /.test(command)) return [];
    const { X = NaN, Y = NaN, E = 0 } = parameters(command.slice(2));
    head.move(1, X, Y, NaN, 0, 0);
    const line: Outline = [
      [head.fromX, head.fromY],
      [head.x, head.y],
    ];
    if (E <= 0 || !(Math.hypot(head.x - head.fromX, head.y - head.fromY) > 0)) return [];
    const normal = SIDES.find((side) => reachOf(bed, side) - startOf(line, side) <= PRIMING_STRIP_MM);
    return normal ? { normal, limit: startOf(line, normal) - PRIMING_GAP_MM } : [];
  });
}

/**
 * Null unless the settings have a bed.
 * @param start the commands before the profile's first layer
 */
export function plateSettings(
  member: Member,
  settings: Settings,
  start: readonly string[],
): PlateSettings | null {
  const number = (key: string) => Number.parseFloat(settings.get(key) ?? '') || 0;
  const area = pointsOf(settings, 'printable_area');
  if (area.length < 3) return null;
  const obstacles = [
    'bed_exclude_area',
    ...(number('enable_wrapping_detection') ? ['wrapping_exclude_area'] : []),
  ];
  const [bed, ...otherBeds] = without(
    [...roomIn(area), ...besidePriming(area, start)],
    middleOf(area),
    obstacles.map((key) => pointsOf(settings, key)),
  ).map(cornersOf);
  if (bed === undefined) return null;
  const lineMm = 1.5 * number('nozzle_diameter');
  const skirtMm = number('skirt_loops') > 0 ? number('skirt_distance') + number('skirt_loops') * lineMm : 0;
  const hasBrim = settings.get('brim_type')?.startsWith('outer');
  const brimMm = hasBrim ? number('brim_width') + number('brim_object_gap') : 0;
  const [nozzleOffset = [0, 0]] = pointsOf(settings, 'extruder_offset');
  const isSequential = settings.get('print_sequence') === 'by object';
  const headMm = isSequential ? number(member.clearanceKey) + 2 * (skirtMm + brimMm) + 1 : 0;
  const distanceMm = Math.max(GAP_MM, headMm);
  return {
    bed,
    otherBeds,
    nozzleOffset,
    maxHeightMm: number('printable_height') || Infinity,
    // A plate with more loses the labels by which objects are counted and skipped.
    maxCopies: MAX_MIXED_OBJECTS,
    distanceMm,
    leastDistanceMm: distanceMm,
    rimMm: skirtMm + brimMm,
    hasSupports: number('enable_support') + number('raft_layers') > 0,
    standsAlone: isSequential || number('spiral_mode') === 1,
    hasTower: number('enable_prime_tower') === 1,
    towerWidthMm: number('prime_tower_width'),
    maxHeightOfSeveralMm: isSequential ? number('extruder_clearance_height_to_rod') : Infinity,
  };
}
