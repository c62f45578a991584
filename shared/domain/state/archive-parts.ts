/**
 * Archives a personalised part when no live order or job names it, and a file when only archived parts have
 * it. It also works in reverse: if last year's name tag is sent back for replacement, its order is live
 * again, and so are its part and its file.
 */
import type { Change } from '../model.ts';
import { fileIdsIn } from '../parts/schema.ts';
import type { Steps } from '../steps.ts';
import type { Id } from '../text.ts';
import type { Draft } from './draft.ts';
import { byFile, byItem, byPart } from './keys.ts';

/**
 * Call this last, after old jobs and orders have been archived. It looks only at what the draft has changed.
 */
export function* archiveParts(draft: Draft): Steps {
  const changes = draft.changes();
  const files = new Set(changes.flatMap(({ table, id }) => (isFileTable(table) ? id : [])));
  for (const id of new Set(changes.flatMap((change) => partsNamedBy(draft, change)))) {
    const part = draft.get('parts', id);
    if (part?.personal) placePart(draft, id);
    for (const version of [draft.original('parts', id), part])
      for (const file of version ? fileIdsIn(version) : []) files.add(file);
    yield;
  }
  for (const id of files) {
    placeFile(draft, id);
    yield;
  }
}

const isFileTable = (table: Change['table']) => table === 'files' || table === 'archivedFiles';

/** The parts that a record named before its change, or names now. */
function partsNamedBy(draft: Draft, { table, id, entity }: Change): Id[] {
  const isPersonal = (part: Id) => Boolean(draft.get('parts', part)?.personal);
  switch (table) {
    case 'parts':
    case 'archivedParts':
    case 'slicings':
      return [id];
    case 'jobs':
      return [draft.original(table, id), entity].flatMap((job) => job?.part ?? []).filter(isPersonal);
    case 'orders':
      return [draft.original(table, id), entity]
        .flatMap((order) => order?.items.map(({ part }) => part) ?? [])
        .filter(isPersonal);
    default:
      return [];
  }
}

function placePart(draft: Draft, id: Id): void {
  const isNamed = draft.find('orders', byItem(id)).length > 0 || draft.find('jobs', byPart(id)).length > 0;
  draft.setArchived('parts', id, !isNamed);
  // A slicing record holds only claims and failures, so it can go. A part that becomes live again is simply
  // sliced again.
  if (!isNamed && draft.get('slicings', id)) draft.remove('slicings', id);
}

function placeFile(draft: Draft, id: Id): void {
  const archived = draft.find('archivedParts', byFile(id)).length;
  const isUnused = archived > 0 && archived === draft.find('parts', byFile(id)).length;
  draft.setArchived('files', id, isUnused && draft.get('files', id)?.profile === null);
}
