/**
 * A mixed plate makes several different parts, which are its members. Each of them lists the plate. See
 * docs/development/orders-and-parts.md#mixed-plates.
 */
import { sumBy } from '../../lib/arrays.ts';
import type { Plate } from '../files/schema.ts';
import { edit } from '../handler.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { identifyObjects } from './object-names.ts';
import { entryOf, libraryOf, partsWith } from './plates.ts';
import {
  type FilePlate,
  isSamePlate,
  type Member,
  type Part,
  type PartPlate,
  type PlateRef,
  sourceOf,
  WHOLE_SHARE,
} from './schema.ts';

export type MemberOfPlate = Readonly<{ part: Part; entry: PartPlate; member: Member }>;

/** The parts that a mixed plate makes. Empty for any other plate. */
export const membersOf = (draft: Draft, plate: PlateRef): MemberOfPlate[] =>
  partsWith(draft, plate).flatMap((part) => {
    const entry = entryOf(part, plate);
    return entry?.member ? { part, entry, member: entry.member } : [];
  });

export function putMember(draft: Draft, id: Id, plate: FilePlate, member: Member): void {
  const plates = draft.get('parts', id)?.plates ?? [];
  const position = plates.findIndex((entry) => isSamePlate(entry, plate));
  const entry: PartPlate = {
    fileId: plate.fileId,
    plateIndex: plate.plateIndex,
    quantity: member.objects.length,
    quantityFrom: 'file',
    weightMg: null,
    replacedBy: null,
    member,
  };
  edit(draft, 'parts', id, { plates: position < 0 ? [...plates, entry] : plates.with(position, entry) });
}

/**
 * A part's objects on a plate. `amount` is their filament length or, if that is not known for every part,
 * their number.
 */
type Contents = Readonly<{ part: Part; objects: readonly string[]; amount: number }>;

/**
 * Adds a mixed plate to each part that it makes, with that part's share of the filament. Objects of 10 g and
 * 20 g get a third and two thirds. The prime tower, the skirt and any unknown objects are shared in the same
 * ratio.
 * @param statusOf the plate's state and jobs for a part. By default it is open and serves no job.
 */
export function addMembers(
  draft: Draft,
  plate: FilePlate,
  contents: readonly Contents[],
  statusOf: (part: Part) => Partial<Member> | undefined = () => undefined,
): void {
  const total = sumBy(contents, 'amount');
  for (const { part, objects, amount } of contents)
    putMember(draft, part.id, plate, {
      state: 'open',
      jobs: [],
      heldBy: null,
      isAutomatic: false,
      ...statusOf(part),
      objects,
      share: Math.max(1, Math.round((WHOLE_SHARE * amount) / total)),
      source: part.model ? sourceOf(part.model) : '',
    });
}

/** The parts that a plate's objects are named for. Until the plate is scanned, its objects count as equally heavy. */
export function contentsOf(draft: Draft, plate: Plate): Contents[] {
  const objects = identifyObjects(libraryOf(draft), plate).filter(({ problem }) => problem === null);
  const isMeasured = objects.every(({ lengthMm }) => lengthMm);
  return [...Map.groupBy(objects, ({ part }) => part)].flatMap(([part, partObjects]) =>
    part
      ? {
          part,
          objects: partObjects.map(({ name }) => name),
          amount: sumBy(partObjects, ({ lengthMm = 0 }) => (isMeasured ? lengthMm : 1)),
        }
      : [],
  );
}

export function withdrawPlate(draft: Draft, plate: FilePlate): void {
  for (const { part, member } of membersOf(draft, plate))
    putMember(draft, part.id, plate, { ...member, state: 'withdrawn', heldBy: null });
}

/**
 * Updates a mixed plate's members from its scan, which measures the objects and may find more or fewer than the
 * slicer's summary lists.
 */
export function followScan(draft: Draft, ref: FilePlate, plate: Plate): void {
  const members = plate.labelled ? membersOf(draft, ref) : [];
  const [first] = members;
  if (first === undefined) return;
  const contents = contentsOf(draft, plate);
  for (const { part, entry, member } of members)
    if (!contents.some((found) => found.part.id === part.id))
      putMember(draft, part.id, entry, { ...member, source: 'unprinted' });
  addMembers(draft, ref, contents, (part) => entryOf(part, ref)?.member ?? { ...first.member, jobs: [] });
}
