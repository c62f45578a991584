/** The objects of a print, from Klipper's `exclude_object`. Their names come from the file, and are not trusted. */
import { z } from 'zod';
import {
  MAX_OBJECTS,
  MAX_OUTLINE_POINTS,
  type PlateLayout,
  type PlateObject,
} from '#shared/contract/printer-control.ts';
import { MAX_STATUS_TEXT } from '#shared/contract/printer-status.ts';
import { DriverError } from '../driver.ts';
import { orNull } from '../fields.ts';
import { boxOutline } from '../gcode.ts';
import type { HttpClient } from '../http.ts';

const QUERY = '/printer/objects/query?exclude_object=objects&toolhead=axis_minimum,axis_maximum';
/** OrcaSlicer's outlines have hundreds of points. */
const MAX_BYTES = 8 * 1024 * 1024;
/** Half the size of the mark for an object that has only a centre, in mm. */
const MARK_MM = 5;

/** An object's name. It must have no line break, which would begin another command. */
const Name = z
  .string()
  .min(1)
  .max(MAX_STATUS_TEXT)
  .regex(/^[^\p{Cc}\p{Zl}\p{Zp}]+$/u);
const Point = z.tuple([z.number(), z.number()], z.unknown()).transform(([x, y]): [number, number] => [x, y]);
const Defined = z.object({ name: Name, center: orNull(Point), polygon: orNull(z.array(Point).min(3)) });
const Answer = z.object({
  result: z.object({
    status: z.object({
      exclude_object: orNull(z.object({ objects: z.array(orNull(Defined)) })),
      toolhead: orNull(z.object({ axis_minimum: Point, axis_maximum: Point })),
    }),
  }),
});

function outlineOf({ center, polygon }: z.output<typeof Defined>): PlateObject['outline'] {
  if (polygon !== null) {
    const step = Math.ceil(polygon.length / MAX_OUTLINE_POINTS);
    return polygon.filter((_, index) => index % step === 0);
  }
  if (center === null) return [];
  const [x, y] = center;
  return boxOutline(x - MARK_MM, y - MARK_MM, x + MARK_MM, y + MARK_MM);
}

export async function readLayout(http: HttpClient): Promise<PlateLayout> {
  const { exclude_object, toolhead } = (await http.get(QUERY, Answer, { maxBytes: MAX_BYTES })).result.status;
  const objects = (exclude_object?.objects ?? []).flatMap((object) =>
    object === null ? [] : { id: object.name, name: object.name, outline: outlineOf(object) },
  );
  return {
    bed: toolhead && [toolhead.axis_minimum, toolhead.axis_maximum],
    objects: [...new Map(objects.map((object) => [object.id, object])).values()].slice(0, MAX_OBJECTS),
  };
}

/** Klipper splits parameters as a shell does. See `_get_extended_params` in its `gcode.py`. */
export function excludeCommand(name: string): string {
  if (!Name.safeParse(name).success) throw new DriverError('unknownObject');
  const quoted = /^[\w.-]+$/.test(name) ? name : `"${name.replace(/["\\]/g, '\\$&')}"`;
  return `EXCLUDE_OBJECT NAME=${quoted}`;
}
