/** Reads the printable shapes of a 3MF: its core and production specifications, and what slicers say of their volumes. */
import { sum, sumBy } from '#shared/lib/arrays.ts';
import type { Archive } from '../slicer/archive.ts';
import { SlicedFileError } from '../slicer/errors.ts';
import { MODEL } from '../slicer/three-mf.ts';
import { MODEL_CONFIGS, Project } from './project.ts';
import { type Attributes, scanTags } from './tags.ts';
import { type Geometry, MAX_TRIANGLES, Numbers, type Point, pointAt, type Triangles } from './triangles.ts';
import { MAX_TOOLS } from '#shared/domain/files/schema.ts';
import { BODIES } from './write-project.ts';

const BODY_COUNTS = new RegExp(`^${BODIES}((?: [1-9]\\d{0,7}){2,${MAX_TOOLS}})$`);
const MAX_DEPTH = 32;
/** Objects, components, items and volumes together. */
const MAX_ELEMENTS = 200_000;
const UNITS_MM = new Map(
  Object.entries({ micron: 0.001, millimeter: 1, centimeter: 10, inch: 25.4, foot: 304.8, meter: 1000 }),
);

/** Where the X, Y and Z axes end up, and then the origin, in mm. */
type Transform = readonly [Point, Point, Point, Point];
/** An object as a component or a build item. `key` is its file and id. */
type Use = Readonly<{ key: string; transform: Transform }>;
/** `vertices` is its first in the list of all. Its faces in that list end before `end`. */
type Shape = { vertices: number; start: number; end: number; uses: Use[] };

export async function read3mfModel(archive: Archive): Promise<Geometry> {
  const reader = new ModelReader(archive);
  for (const path of MODEL_CONFIGS) await reader.readVolumes(path);
  await reader.readModels();
  await reader.project.readEntries(archive);
  const { objects } = reader;
  const triangles = reader.build();
  const bodies = objects === 1 && 9 * sum(reader.bodies) === triangles.length ? reader.bodies : undefined;
  return {
    triangles,
    ...reader.project.losses(bodies?.length),
    ...(objects > 1 && { objects }),
    ...(bodies && { bodies }),
  };
}

class ModelReader {
  readonly project = new Project();
  /** The triangles in each body, if `writeProject` has written an object with several. */
  bodies: number[] = [NaN];
  readonly #archive: Archive;
  /** Grows while it is read. */
  readonly #paths = new Set([MODEL]);
  readonly #vertices = new Numbers();
  /** For each face, three indices among its object's vertices. */
  readonly #faces = new Numbers();
  readonly #shapes = new Map<string, Shape>();
  readonly #items: Use[] = [];
  readonly #counts = new Map<string, number>();
  /** By object id, the modifiers, negative volumes and supports: a component's id, or a range of triangles. */
  readonly #aids = new Map<string, { id?: string; first: number; last: number }[]>();
  #elements = 0;

  constructor(archive: Archive) {
    this.#archive = archive;
  }

  get objects(): number {
    return this.#items.length;
  }

  /** PrusaSlicer has a `volume` for each range of triangles. Bambu Studio and its forks have a `part` for each component. */
  async readVolumes(path: string): Promise<void> {
    let object = '';
    let range = { first: NaN, last: NaN };
    const leaveOut = (id?: string) => {
      this.#countElement();
      const aids = this.#aids.get(object) ?? [];
      aids.push({ id, ...range });
      this.#aids.set(object, aids);
    };
    await scanTags(this.#archive.chunks(path), (tag, attributes) => {
      const { id = '', firstid, lastid, subtype = 'normal_part', key, value } = attributes;
      this.project.visitConfig(tag, attributes);
      if (tag === 'object') object = id;
      if (tag === 'volume' || tag === 'part') range = { first: Number(firstid), last: Number(lastid) };
      if (tag === 'part' && subtype !== 'normal_part') leaveOut(id);
      if ((key === 'volume_type' && value !== 'ModelPart') || (key === 'modifier' && value === '1'))
        leaveOut();
    });
  }

  async readModels(): Promise<void> {
    for (const path of this.#paths) await this.#readModel(path);
  }

  build(): Triangles {
    const count = sumBy(this.#items, ({ key }) => this.#count(key, 0));
    if (count > MAX_TRIANGLES) throw new SlicedFileError('tooComplex');
    const triangles = new Float32Array(9 * count);
    const vertices = this.#vertices.values;
    const faces = this.#faces.values;
    let filled = 0;
    const add = ({ key, transform }: Use) => {
      const shape = this.#shapes.get(key);
      if (shape === undefined || this.#counts.get(key) === 0) return;
      const order = isMirror(transform) ? [0, 2, 1] : [0, 1, 2];
      for (let face = shape.start; face < shape.end; face += 3)
        for (const corner of order) {
          const vertex = pointAt(vertices, shape.vertices + 3 * (faces[face + corner] ?? NaN));
          for (const value of apply(transform, vertex, 1)) triangles[filled++] = value;
        }
      for (const use of shape.uses) add({ key: use.key, transform: combine(transform, use.transform) });
    };
    this.#items.forEach(add);
    return triangles;
  }

  async #readModel(path: string): Promise<void> {
    let unitMm = 1;
    let id = '';
    let shape: Shape = { vertices: 0, start: 0, end: 0, uses: [] };
    let isPrinted = true;
    let face = 0;
    let lastTag = '';
    const aids = () => (path === MODEL && this.#aids.get(id)) || [];
    const useOf = ({ path: other, objectid, transform }: Attributes): Use => {
      this.#countElement();
      const file = other === undefined ? path : entryName(other);
      this.#paths.add(file);
      return { key: `${file}#${objectid}`, transform: parseTransform(transform, unitMm) };
    };
    await scanTags(this.#archive.chunks(path), (tag, attributes) => {
      const { x, y, z, v1, v2, v3, unit = 'millimeter', type = 'model', printable = '1' } = attributes;
      lastTag = tag;
      this.project.visitModel(tag, attributes);
      switch (tag) {
        case 'model':
          unitMm = UNITS_MM.get(unit) ?? NaN;
          break;
        case 'object':
          this.#countElement();
          id = attributes['id'] ?? '';
          this.bodies = BODY_COUNTS.exec(attributes['partnumber'] ?? '')?.[1]
            ?.trim()
            .split(' ')
            .map(Number) ?? [NaN];
          isPrinted = !['other', 'support', 'solidsupport'].includes(type);
          face = 0;
          shape = {
            vertices: this.#vertices.length,
            start: this.#faces.length,
            end: this.#faces.length,
            uses: [],
          };
          this.#shapes.set(`${path}#${id}`, shape);
          break;
        case 'vertex':
          this.#vertices.push(Number(x) * unitMm, Number(y) * unitMm, Number(z) * unitMm);
          break;
        case 'triangle': {
          const index = face++;
          if (!isPrinted || aids().some(({ first, last }) => index >= first && index <= last)) break;
          const count = (this.#vertices.length - shape.vertices) / 3;
          const vertex = (text?: string) => (Number(text) >= 0 && Number(text) < count ? Number(text) : NaN);
          this.#faces.push(vertex(v1), vertex(v2), vertex(v3));
          shape.end = this.#faces.length;
          break;
        }
        case 'component':
          if (!aids().some((aid) => aid.id === attributes['objectid'])) shape.uses.push(useOf(attributes));
          break;
        case 'item':
          if (path === MODEL && !['0', 'false'].includes(printable)) this.#items.push(useOf(attributes));
      }
    });
    if (!['/model', 'model'].includes(lastTag)) throw new SlicedFileError('damaged');
  }

  /** An object's triangles with those of its components. Counting first makes a huge or endless model cheap to refuse. */
  #count(key: string, depth: number): number {
    const shape = this.#shapes.get(key);
    if (shape === undefined || depth > MAX_DEPTH) throw new SlicedFileError('damaged');
    const count =
      this.#counts.get(key) ??
      (shape.end - shape.start) / 3 + sumBy(shape.uses, (use) => this.#count(use.key, depth + 1));
    this.#counts.set(key, count);
    return count;
  }

  #countElement(): void {
    if (++this.#elements > MAX_ELEMENTS) throw new SlicedFileError('tooComplex');
  }
}

/** OrcaSlicer names an object's file after the object, so the path can have any character. */
function entryName(path: string): string {
  const entities: Attributes = { amp: '&', apos: "'", quot: '"', lt: '<', gt: '>' };
  const text = Buffer.from(path, 'latin1').toString();
  return text.replace(/^\/|&(\w+);/g, (_, name: string) => entities[name] ?? '').toLowerCase();
}

function parseTransform(text: string | undefined, unitMm: number): Transform {
  const values = (text ?? '1 0 0 0 1 0 0 0 1 0 0 0').trim().split(/\s+/, 12).map(Number);
  const row = (at: number, scale: number): Point => [
    (values[at] ?? NaN) * scale,
    (values[at + 1] ?? NaN) * scale,
    (values[at + 2] ?? NaN) * scale,
  ];
  return [row(0, 1), row(3, 1), row(6, 1), row(9, unitMm)];
}

/** @param weight 1 for a point, and 0 for a direction */
function apply([x, y, z, origin]: Transform, point: Point, weight: number): Point {
  const along = (axis: 0 | 1 | 2) =>
    point[0] * x[axis] + point[1] * y[axis] + point[2] * z[axis] + weight * origin[axis];
  return [along(0), along(1), along(2)];
}

const combine = (outer: Transform, [x, y, z, origin]: Transform): Transform => [
  apply(outer, x, 0),
  apply(outer, y, 0),
  apply(outer, z, 0),
  apply(outer, origin, 1),
];

const isMirror = ([x, y, z]: Transform): boolean =>
  x[0] * (y[1] * z[2] - y[2] * z[1]) +
    x[1] * (y[2] * z[0] - y[0] * z[2]) +
    x[2] * (y[0] * z[1] - y[1] * z[0]) <
  0;
