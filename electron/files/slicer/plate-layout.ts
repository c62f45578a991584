/** Where the objects of a 3MF's plate lie. */
import { z } from 'zod';
import {
  MAX_OBJECTS,
  MAX_OUTLINE_POINTS,
  type PlateLayout,
  type PlateObject,
} from '#shared/contract/printer-control.ts';
import { MAX_STATUS_TEXT } from '#shared/contract/printer-status.ts';
import { decodePng } from '../../platform/png.ts';
import { Archive } from './archive.ts';
import { readJson, readObjects } from './three-mf.ts';
import { MAX_IMAGE_BYTES } from './thumbnails.ts';

/** The picture is decoded on the event loop. Bambu Studio's has 512 by 512 pixels. */
const MAX_SIDE_PIXELS = 1024;
/** The limit on bounding boxes. It leaves room for the prime tower and for objects that are not listed. */
const MAX_BOXES = 4 * MAX_OBJECTS;

type Outline = PlateObject['outline'];
type Places = Readonly<{
  bed: PlateLayout['bed'];
  outlineOf: (object: Omit<PlateObject, 'outline'>) => Outline;
}>;

const Box = z.object({
  id: z.number().transform(String),
  name: z.string(),
  bbox: z.tuple([z.number(), z.number(), z.number(), z.number()]),
});
const Boxes = z.object({ bbox_objects: z.array(z.unknown()).max(MAX_BOXES).pipe(z.array(Box)) });

/** An object whose place is in doubt gets no outline, because skipping the wrong one cannot be undone. */
export function readLayout(path: string, index: number): Promise<PlateLayout> {
  return Archive.open(path, async (archive) => {
    const objects = (await readObjects(archive, index)).slice(0, MAX_OBJECTS);
    if (objects.length === 0) return { bed: null, objects: [] };
    const { bed, outlineOf } =
      fromPicture(await archive.read(`metadata/pick_${index}.png`, MAX_IMAGE_BYTES), objects) ??
      fromBoxes(await readJson(archive, `metadata/plate_${index}.json`, Boxes), objects);
    return {
      bed,
      objects: objects.map((object) => ({
        id: object.id,
        name: object.name.slice(0, MAX_STATUS_TEXT),
        outline: outlineOf(object),
      })),
    };
  });
}

/** The slicer draws the plate from above, each object in the colour whose red, green and blue bytes are its id. */
function fromPicture(picture: Buffer, objects: readonly Pick<PlateObject, 'id'>[]): Places | null {
  const png = decodePng(picture, MAX_SIDE_PIXELS);
  if (png === null) return null;
  const { width, height, data } = png;
  const rowsById = new Map(objects.map(({ id }) => [Number(id), [] as Row[]]));
  for (let pixel = 0; pixel < width * height; pixel++) {
    const rows = data[pixel * 4 + 3] ? rowsById.get(data.readUIntLE(pixel * 4, 3)) : undefined;
    if (rows === undefined) continue;
    const x = pixel % width;
    const y = height - Math.floor(pixel / width);
    const last = rows.at(-1);
    if (last?.y === y) last.right = x + 1;
    else rows.push({ y, left: x, right: x + 1 });
  }
  if ([...rowsById.values()].every((rows) => rows.length === 0)) return null;
  return {
    bed: [
      [0, 0],
      [width, height],
    ],
    outlineOf: ({ id }) => outlineOfRows(rowsById.get(Number(id)) ?? []),
  };
}

type Row = { y: number; left: number; right: number };

function outlineOfRows(rows: readonly Row[]): Outline {
  const count = Math.min(rows.length, MAX_OUTLINE_POINTS / 2);
  const kept = Array.from(
    { length: count },
    (_, n) => rows[Math.round((n * (rows.length - 1)) / Math.max(1, count - 1))] ?? [],
  ).flat();
  return [
    ...kept.map(({ y, right }): Outline[number] => [right, y]),
    ...kept.reverse().map(({ y, left }): Outline[number] => [left, y]),
  ];
}

/** The boxes usually have other ids than the objects, and copies share a name. */
function fromBoxes(
  json: z.output<typeof Boxes> | undefined,
  objects: readonly Omit<PlateObject, 'outline'>[],
): Places {
  const boxes = json?.bbox_objects ?? [];
  const hasSameIds = objects.every(({ id, name }) => boxes.some((box) => box.id === id && box.name === name));
  return {
    bed: null,
    outlineOf({ id, name }) {
      const [box, other] = boxes.filter((candidate) =>
        hasSameIds ? candidate.id === id : candidate.name === name,
      );
      if (box === undefined || other !== undefined) return [];
      const [left, front, right, back] = box.bbox;
      return [
        [left, front],
        [right, front],
        [right, back],
        [left, back],
      ];
    },
  };
}
