/** Compares where a slice lays down filament with where its objects were put. Pure. */
import type { Plate, PlateObject } from '#shared/domain/files/schema.ts';
import type { PlacedObject } from '../slicer.ts';
import { pointsOf } from './bed.ts';
import type { Difference, Expected } from './expected.ts';
import type { Settings } from '../gcode.ts';
import { listOf } from './settings.ts';

type Place = Pick<PlateObject, 'x' | 'y'>;

const AXES = ['x', 'y'] as const;
/** The scan rounds outwards to whole millimetres. */
const SLACK_MM = 1.5;
/** A tip that is thinner than a line is not printed, so an object may come out this much smaller on each side. */
const LOST = { mm: 2, share: 0.15 };
/** How far a tower's ribs reach in front of its corner. */
const TOWER_REACH_MM = 15;

const lengthOf = ([from, to]: Place['x']) => to - from;
const describe = ({ x, y }: Place) => `X${Math.round(x[0])} Y${Math.round(y[0])}`;

export function misplacedObjects(
  { objects, settings, tools }: Expected,
  sliced: Settings,
  plate: Plate,
): Difference[] {
  const number = (key: string, position = 0) => Number.parseFloat(listOf(sliced, key)[position] ?? '');
  // A filament that shrinks to 98% is printed 2% larger.
  const growth = Math.max(
    0,
    ...tools.map((tool) => Math.abs(100 / (number('filament_shrink', tool) || 100) - 1)),
  );
  const slackOf = (lengthMm: number) =>
    SLACK_MM + growth * lengthMm + Math.abs(number('xy_contour_compensation') || 0);
  const raftMm = number('raft_layers') > 0 ? number('raft_layers') * number('nozzle_diameter') + 1 : 0;
  // G-code is shifted against the project by the nozzle's offset.
  const [[offsetX, offsetY] = [0, 0]] = pointsOf(settings, 'extruder_offset');
  const inProject = ({ x, y }: Place): Place => ({
    x: [x[0] + offsetX, x[1] + offsetX],
    y: [y[0] + offsetY, y[1] + offsetY],
  });
  const isInside = (place: Place, box: Place) =>
    AXES.every((axis) => {
      const slackMm = slackOf(lengthOf(box[axis]));
      return place[axis][0] >= box[axis][0] - slackMm && place[axis][1] <= box[axis][1] + slackMm;
    });
  const pieces = (plate.scan?.objects ?? []).map((piece) => ({ ...piece, ...inProject(piece) }));

  function isPrinted(object: PlacedObject): boolean {
    const own = pieces.filter((piece) => isInside(piece, object));
    const lostOf = (lengthMm: number) => Math.max(LOST.mm, LOST.share * lengthMm);
    const fills = AXES.every((axis) => {
      const [from, to] = object[axis];
      const lostMm = lostOf(to - from);
      return (
        own.some((piece) => piece[axis][0] <= from + lostMm) &&
        own.some((piece) => piece[axis][1] >= to - lostMm)
      );
    });
    const excessMm = Math.max(...own.map(({ heightMm }) => heightMm)) - object.heightMm;
    // An order is filled by the name, so that has to be on the right object.
    const { x, y } = plate.labelled?.find(({ name }) => name === object.name) ?? {};
    const isNamed = x === undefined || y === undefined || isInside(inProject({ x, y }), object);
    return (
      fills &&
      isNamed &&
      excessMm >= -lostOf(object.heightMm) &&
      excessMm <= slackOf(object.heightMm) + raftMm
    );
  }
  const strays = pieces.filter((piece) => !objects.some((object) => isInside(piece, object)));
  const back = Math.max(...objects.map(({ y }) => y[1]));
  const isTower = ({ x, y }: Place) =>
    number('enable_prime_tower') === 1 &&
    y[0] >= Math.max(back, number('wipe_tower_y') - TOWER_REACH_MM) &&
    x[0] >= number('wipe_tower_x') - TOWER_REACH_MM &&
    x[1] <= number('wipe_tower_x') + number('prime_tower_width') + 3 * TOWER_REACH_MM;

  const count = plate.objectCount ?? 1;
  const details = [
    ...(count === objects.length ? [] : [`${objects.length} → ${count}`]),
    ...objects.filter((object) => !isPrinted(object)).map(describe),
    ...strays.filter((piece) => !isTower(piece)).map(describe),
  ];
  return details.map((detail) => ({ code: 'otherObjects', detail }));
}
