/**
 * Counts a plate's parts by the names of its objects. Every pattern here must run in linear time.
 *
 * Objects with the same name count as copies, even if one was scaled or mirrored.
 */
import { LabelledObject, MAX_OBJECTS, type Plate } from '#shared/domain/files/schema.ts';
import { distinctBy } from '#shared/lib/arrays.ts';
import { objectNameIn } from '#shared/domain/parts/object-names.ts';

/** The ways to label an object. Each match is unique to one copy, and captures its name. */
const LABELS = [
  /^; printing object (.*)/gm,
  /^;(?:MESH:|PRINTING: )(?!NONMESH|NON-OBJECT)(.*)/gm,
  // PrusaSlicer's `objects_info`, and SuperSlicer's `object`.
  /\{"name":"((?:[^"\\]|\\.){0,300})","(?:polygon|id)":[^}]*/g,
  /^M486 S\d+(?:\r?\nM486)? A"?([^"\r\n]*)/gm,
  /^EXCLUDE_OBJECT_DEFINE NAME=['"]?([^\s'"]*).*/gm,
];

/** What slicers append to tell copies apart, also after its punctuation has been replaced for Klipper. */
const COPY_MARK = /(?:[ _]id[:_]\d+[ _]copy[ _]\d+|[ _][(_]?Instance[ _]\d+[)_]?| ?\(\d+\))$/i;
/** As in `clip 2` from Bambu Studio's "Fill bed", or ideaMaker's `clip(1).stl`. It marks a copy only beside `clip`. */
const NUMBER = /[ _]\d+$|\(\d+\)(?=\.\w+$)/;
const MAX_LABEL_LINES = 10_000;

/** The name of each labelled copy. A file may label its objects in several ways, of which the fullest counts. */
export function objectNames(gcode: string): string[] {
  const lists = LABELS.map((pattern) => distinctBy(gcode.matchAll(pattern), ([label]) => label));
  const fullest = lists.reduce((best, list) => (list.length > best.length ? list : best));
  return fullest.map(([, name = '']) => name.trim());
}

/** Lists a plate's objects if PrintRaft has named any of them, and otherwise nothing. */
export function labelledIn(objects: readonly LabelledObject[]): Pick<Plate, 'labelled'> {
  if (!objects.some(({ name }) => objectNameIn(name))) return {};
  const labelled = objects.slice(0, MAX_OBJECTS).map((object) => {
    const name = objectNameIn(object.name) ?? object.name.slice(0, 80).toWellFormed();
    return LabelledObject.safeParse({ ...object, name }).data ?? { name: '?' };
  });
  return { labelled };
}

/** Collects the lines that label objects in a program of any length. */
export class LabelLines {
  readonly #lines = new Set<string>();
  #previous = '';

  add(line: string): void {
    // `M486 A` names the object that the line before it selects.
    const label = line.startsWith('M486 A') ? `${this.#previous}\n${line}` : line;
    if (this.#lines.size < MAX_LABEL_LINES) this.#lines.add(label);
    this.#previous = line;
  }

  /** The names of the objects that a printer skips by number. */
  numbered(): Map<string, string> {
    const pairs = this.#lines
      .values()
      .flatMap((line) => line.matchAll(/^M486 S(\d+)(?:\nM486)? A"?([^"\n]*)/g));
    return new Map(pairs.map(([, number = '', name = '']) => [number, name]));
  }

  /** Empty if there are too many to keep. */
  names(): string[] {
    return this.#lines.size < MAX_LABEL_LINES ? objectNames([...this.#lines].join('\n\n')) : [];
  }
}

type Count = Pick<Plate, 'partCount' | 'countInDoubt'>;

const gcd = (a: number, b: number): number => (b === 0 ? a : gcd(b, a % b));

/**
 * How many whole sets the objects make: 4 for four nuts, and 2 for two boxes and two lids. Undefined if the names do
 * not tell, because they are only numbers or there are fewer than `objectCount`.
 *
 * Unequal numbers may be a box and its feet, or clips and a test cube. Names that differ only in a number may be the
 * pieces of one thing, or copies that were split from one model. Both leave the count in doubt.
 */
export function countSets(names: readonly string[], objectCount: number): Count | undefined {
  const isNamed = names.length >= objectCount && names.every((name) => /[^\d_]/.test(name));
  if (!isNamed) return objectCount === 1 ? { partCount: 1 } : undefined;
  const unmarked = names.map((name) => name.replace(COPY_MARK, ''));
  const present = new Set(unmarked);
  const copies = Map.groupBy(unmarked, (name) => {
    const original = name.replace(NUMBER, '');
    return present.has(original) ? original : name;
  });
  const counts = [...copies.values()].map(({ length }) => length);
  if (counts.length === 0) return undefined;
  const stems = new Set([...copies.keys()].map((name) => name.replace(/[\d\s_()#-]/g, '').toLowerCase()));
  const isSure = new Set(counts).size === 1 && stems.size === copies.size;
  return { partCount: counts.reduce(gcd), ...(!isSure && { countInDoubt: true }) };
}
