/** Folders that workstations watch for exported plates. See docs/development/orders-and-parts.md#the-watched-folder. */
import { z } from 'zod';
import { managed, type RecordOf } from '../fields.ts';
import { Sha256 } from '../files/schema.ts';
import { FilePlate } from '../parts/schema.ts';
import { Count } from '../quantities.ts';
import { requiredLine } from '../text.ts';

/**
 * The most rejected files to list, since more would bury everything else on Today. The rest are listed as
 * these are dealt with.
 */
export const MAX_REJECTED_FILES = 10;

export const FolderPath = requiredLine(4_096);

export const FolderProblem = z.enum(['missing', 'unreadable']);
export type FolderProblem = z.output<typeof FolderProblem>;

/** A file in the folder that cannot go into the library. */
export const RejectedFile = z.object({
  id: Sha256.meta({ description: 'The id to send with `folder.dismiss`.' }),
  name: requiredLine(255),
  reason: z.enum(['incomplete', 'unsupported', 'unreadable', 'badName', 'tooLarge', 'diskFull']),
});
export type RejectedFile = z.output<typeof RejectedFile>;

export const watchedFolderFields = {
  id: managed(z.string(), { description: 'The ID of the workstation that watches the folder.' }),
  path: managed(z.string(), { description: 'An absolute path on that workstation.' }),
  includeExisting: managed(z.boolean().default(false), {
    description: 'Whether files that were there before the folder was chosen are queued too.',
  }),
  problem: managed(FolderProblem.nullable().default(null)),
  skipped: managed(Count.default(0), {
    description: 'How many files are skipped because they were there before the folder was chosen.',
  }),
  rejected: managed(z.array(RejectedFile).default([])),
};
export type WatchedFolder = RecordOf<typeof watchedFolderFields>;

/**
 * The files that watched folders have held. The id is one of:
 * - a file's hash, if no workstation should import that file again
 * - a `skipKey`, if one workstation should skip it
 * - an `exportKey`, with the plates that were last exported under that name.
 *
 * Rows are never deleted, because a file can stay in the folder long after its job and its library file are
 * gone.
 */
export const seenFileFields = { id: managed(z.string()), plates: managed(z.array(FilePlate).default([])) };
