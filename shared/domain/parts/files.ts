/**
 * Keeps parts in step with the library: every sliced plate and model belongs to a part, from its upload until
 * its file is deleted.
 */
import { editSchema, newRecord } from '../fields.ts';
import { whyNotProfile } from '../files/profiles.ts';
import { fileFields, isModel, type LibraryFile, type Plate } from '../files/schema.ts';
import { command, edit, refuse } from '../handler.ts';
import type { Draft } from '../state/draft.ts';
import { byFile } from '../state/keys.ts';
import { putPlate } from './handlers.ts';
import { partName, platePartName } from './name.ts';
import { entryOf, partsWith } from './plates.ts';
import { AS_DRAWN, isScaled, type Part, partFields, type PartPlate } from './schema.ts';
import { replaceProfiles, retryTests } from './profiles.ts';
import { followScan, membersOf } from './members.ts';

/**
 * How many parts a plate makes according to its file. Without object labels, the guess is 1, or 3 if the G-code repeats
 * 3 times.
 */
const statedQuantity = ({
  partCount,
  countInDoubt,
  scan,
}: Plate): Pick<PartPlate, 'quantity' | 'quantityFrom'> =>
  partCount === undefined
    ? { quantity: scan?.repeats ?? 1, quantityFrom: 'guess' }
    : { quantity: partCount, quantityFrom: countInDoubt ? 'guess' : 'file' };

function addPart(draft: Draft, fields: Pick<Part, 'name' | 'plates' | 'model'>): void {
  const { submitter: submittedBy, at: createdAt } = draft;
  draft.put('parts', newRecord(partFields, { ...fields, id: draft.newId('parts'), submittedBy, createdAt }));
}

function adoptPlate(draft: Draft, file: LibraryFile, plate: Plate): void {
  const name = platePartName(file, plate);
  const entry = { fileId: file.id, plateIndex: plate.index, weightMg: null, replacedBy: null };
  addPart(draft, { name, plates: [{ ...entry, ...statedQuantity(plate) }], model: null });
}

function adoptModel(draft: Draft, { id, name, mesh }: LibraryFile): void {
  const model = { fileId: id, meshId: mesh && id, settings: AS_DRAWN, reviewed: false };
  addPart(draft, { name: partName(name), plates: [], model });
}

/**
 * Gives the sender of a file parts of their own, named after their upload, even if someone else has sent the
 * same file. Call this after `file.add`.
 */
export function adoptUpload(draft: Draft, { id, name }: Pick<LibraryFile, 'id' | 'name'>): void {
  const stored = draft.get('files', id);
  if (stored === undefined) return;
  const file = { ...stored, name };
  const sendersParts = draft
    .find('parts', byFile(id))
    .filter(({ submittedBy, personal }) => submittedBy === draft.submitter && personal === null);
  if (sendersParts.length === 0 && draft.submitter === null) edit(draft, 'files', id, { name });
  if (isModel(file) && sendersParts.every((part) => part.model?.fileId === id && isScaled(part)))
    adoptModel(draft, file);
  for (const plate of file.plates) {
    const ref = { fileId: id, plateIndex: plate.index };
    const isMixed = draft.submitter === null && membersOf(draft, ref).length > 0;
    if (!isMixed && !sendersParts.some((part) => entryOf(part, ref))) adoptPlate(draft, file, plate);
  }
}

/**
 * Creates a part for each plate or model that has none, and gives each scanned plate the quantity that the
 * scan found. Call this after each command.
 */
export function adoptPlates(draft: Draft): void {
  for (const { table, id, before } of [...draft.touched()]) {
    const file = table === 'files' ? draft.get(table, id) : undefined;
    if (table !== 'files' || file === undefined || file.plates === before?.plates) continue;
    if (isModel(file) && draft.find('parts', byFile(id)).length === 0) adoptModel(draft, file);
    for (const plate of file.plates) {
      const ref = { fileId: id, plateIndex: plate.index };
      const parts = partsWith(draft, ref);
      if (parts.length === 0) adoptPlate(draft, file, plate);
      if (before) followScan(draft, ref, plate);
      for (const part of parts) {
        const entry = entryOf(part, ref);
        // A plate that PrintRaft sliced keeps its quantity, which was known before the file was added.
        if (entry && entry.quantityFrom !== 'person' && entry.slice === undefined && !entry.member)
          putPlate(draft, part.id, { ...entry, ...statedQuantity(plate) });
      }
    }
  }
}

export const editFile = command(
  {
    permission: 'files.manage',
    summary:
      'Rename a library file, or change its folder, its tags, or whether it is complete, ejects its parts or is a slicing profile.',
  },
  editSchema(fileFields),
  (draft, { id, ...fields }) => {
    const file = draft.get('files', id);
    if (file === undefined || !fields.profile) return edit(draft, 'files', id, fields);
    const code = whyNotProfile(file);
    if (code) return refuse({ code, params: { name: file.name } });
    const result = edit(draft, 'files', id, fields);
    retryTests(draft, id);
    if (file.profile === null) replaceProfiles(draft, file);
    return result;
  },
);
