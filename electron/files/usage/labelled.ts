/** Measures the objects of a plate that has PrintRaft's names. Pure. */
import type { Plate } from '#shared/domain/files/schema.ts';
import { objectNameIn } from '#shared/domain/parts/object-names.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { labelledIn } from '../slicer/objects.ts';
import type { Scan } from './scanner.ts';

/**
 * The objects that the moves print. One that the summary lists but no move prints is left out, unless the moves name none.
 * Copies of one object may share a label, and then only the summary shows that it is doubled.
 */
export function measureObjects({ labelled: listed = [] }: Plate, scan: Scan): Pick<Plate, 'labelled'> {
  const { draft, numberedNames, places } = scan;
  const printed = draft.objects.map((label, position) => ({
    name: listed.find((object) => object.label === label)?.name ?? numberedNames.get(label) ?? label,
    label,
    lengthMm: Math.round(
      sumBy(draft.parts, ({ object, values }) => (object === position ? (values.at(-1) ?? 0) : 0)),
    ),
    ...places.get(label),
  }));
  const countOf = (name: string) => printed.filter((object) => objectNameIn(object.name) === name).length;
  const doubles = [...Map.groupBy(listed, ({ name }) => name)].flatMap(([name, copies]) =>
    countOf(name) > 0 ? copies.slice(countOf(name)) : [],
  );
  return labelledIn([...printed, ...doubles]);
}
