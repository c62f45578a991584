/** Command handlers for library files, and for the record of which workstations hold them. */
import { z } from 'zod';
import { newRecord } from '../fields.ts';
import { accept, command, edit, notFound, refuse } from '../handler.ts';
import type { PlateRef } from '../parts/schema.ts';
import { Count } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, Tags } from '../text.ts';
import {
  fileFields,
  FileMetadata,
  FileName,
  type LibraryFile,
  Sha256,
  type Thumbnail,
  Thumbnails,
} from './schema.ts';

/** Eviction never leaves fewer copies than this. */
export const MIN_COPIES = 2;
/** Maximum number of files in one `file.addHolder` or `file.removeHolder`. */
export const MAX_HOLDER_FILES = 200;

/** Removes a plate from those that a watched folder left for a person to queue. */
export function markQueued(draft: Draft, { fileId, plateIndex }: PlateRef): void {
  const file = draft.get('files', fileId);
  if (file?.unqueuedPlates.length)
    edit(draft, 'files', file.id, {
      unqueuedPlates: file.unqueuedPlates.filter((index) => index !== plateIndex),
    });
}

/** Gives a plate a picture, unless it has one. */
export function addThumbnail(draft: Draft, id: Id, thumbnail: Thumbnail): void {
  const file = draft.get('files', id);
  const plate = file?.plates.find(({ index }) => index === thumbnail.plateIndex);
  if (file === undefined || plate === undefined || plate.thumbnail) return;
  edit(draft, 'files', id, {
    plates: file.plates.map((existing) => (existing === plate ? { ...existing, thumbnail: true } : existing)),
    thumbnails: [...file.thumbnails, thumbnail].sort((a, b) => a.plateIndex - b.plateIndex),
  });
}

/** A workstation's id. */
export const Holder = z.string().min(1).max(64);
const Holdings = z.object({ holder: Holder, ids: z.array(Sha256).min(1).max(MAX_HOLDER_FILES) });

export const NewFile = z.object({
  id: Sha256,
  name: FileName,
  tags: Tags.default([]),
  sizeBytes: Count,
  metadata: FileMetadata,
  thumbnails: Thumbnails.default([]),
  holder: Holder,
});

/**
 * Registers a file that the workstation `holder` has on disk. If the file is known already, only the holder
 * and the sender are added.
 */
export const addFile = command(
  { permission: 'files.upload' },
  NewFile.extend({ isFromFolder: z.literal(true).optional() }),
  (draft, { metadata, holder, ...file }, { at }) => {
    if (!draft.isTaken('files', file.id))
      draft.put('files', newRecord(fileFields, { ...file, ...metadata, createdAt: at }));
    if (draft.submitter !== null) addSender(draft, file.id, { id: draft.submitter, name: file.name, at });
    setHolder(draft, file.id, holder, true);
    return accept(file.id);
  },
);

export function addSender(draft: Draft, id: Id, sender: LibraryFile['senders'][number]): void {
  const others = draft.get('files', id)?.senders.filter((other) => other.id !== sender.id) ?? [];
  edit(draft, 'files', id, { senders: [...others, sender] });
}

export const addHolder = command({ permission: null }, Holdings, (draft, { holder, ids }) => {
  for (const id of ids) setHolder(draft, id, holder, true);
  return accept(holder);
});

/** Records that copies are gone: they are damaged or missing, or their workstation has left the shop. */
export const removeHolder = command({ permission: null }, Holdings, (draft, { holder, ids }) => {
  for (const id of ids) setHolder(draft, id, holder, false);
  return accept(holder);
});

/**
 * Allows `holder` to delete its copy if `MIN_COPIES` of `others` still hold one. Deciding this in the log keeps two
 * workstations from each relying on the other's copy.
 */
export const evictFile = command(
  { permission: null },
  z.object({ id: Sha256, holder: Holder, others: z.array(Holder).max(100) }),
  (draft, { id, holder, others }) => {
    const file = draft.get('files', id) ?? draft.get('attachedFiles', id);
    if (file === undefined) return notFound('files', id);
    const remaining = file.holders.filter((other) => other !== holder && others.includes(other));
    if (remaining.length < MIN_COPIES) return refuse({ code: 'lastCopies', params: { name: file.name } });
    setHolder(draft, id, holder, false);
    return accept(id);
  },
);

/**
 * Records whether a workstation holds a file, in both tables, since the same contents may be a library file
 * and an attachment. A deleted file is ignored.
 */
function setHolder(draft: Draft, id: Id, holder: string, holds: boolean): void {
  for (const table of ['files', 'attachedFiles'] as const) {
    const file = draft.get(table, id);
    if (file === undefined || file.holders.includes(holder) === holds) continue;
    const holders = holds ? [...file.holders, holder] : file.holders.filter((other) => other !== holder);
    draft.put(table, { ...file, holders });
  }
}
