/** Decides what a workstation should fetch and delete. Pure. */
import { MIN_COPIES } from '#shared/domain/files/handlers.ts';
import {
  isScanned,
  isUnread,
  lacksHotends,
  lacksObjects,
  lacksPicture,
  type StoredFile,
} from '#shared/domain/files/schema.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { fileIdOf, isOrphan, thumbnailBlob } from './blobs.ts';

export type Situation = Readonly<{
  self: string;
  members: ReadonlySet<string>;
  /** The connected peers. */
  reachable: ReadonlySet<string>;
  /** Live, archived and attached. Whatever else is stored gets deleted. */
  files: ReadonlyMap<string, StoredFile>;
  /** Whether an open job can be printed from a file. The first call is slow with a long queue. */
  isNeeded: (id: string) => boolean;
  /** Whether an ejection depends on where the objects of their plates are. */
  needsObjects?: boolean;
  /** The names in the blob store. */
  stored: ReadonlySet<string>;
  quotaBytes: number;
  /** How much more the disk can take. Negative if space should be freed. */
  spareBytes: number;
}>;

export type Step = Readonly<
  /** Deletes blobs without a record, records that a copy is gone, or scans one. */
  | { type: 'collect' | 'reportLost' | 'scan'; id: string }
  /** Drops a holder that is no longer a member. */
  | { type: 'forget'; holder: string; ids: readonly string[] }
  /** `claim` records a copy that is already here. */
  | { type: 'claim' | 'evict' | 'fetch' | 'fetchThumbnails'; file: StoredFile }
>;

/** Returns the steps in the order in which to take them. */
export function plan(situation: Situation): readonly Step[] {
  const { self, members, reachable, isNeeded, stored } = situation;
  const files = [...situation.files.values()];
  const steps: Step[] = [];
  const orphans = [...stored].filter((name) => isOrphan(name, situation.files.get(fileIdOf(name))));
  for (const id of new Set(orphans.map(fileIdOf))) steps.push({ type: 'collect', id });
  for (const holder of new Set(files.flatMap(({ holders }) => holders))) {
    if (members.has(holder)) continue;
    const ids = files.filter(({ holders }) => holders.includes(holder)).map(({ id }) => id);
    steps.push({ type: 'forget', holder, ids });
  }
  for (const file of files) {
    const isListed = file.holders.includes(self);
    if (isListed === stored.has(file.id)) continue;
    steps.push(isListed ? { type: 'reportLost', id: file.id } : { type: 'claim', file });
  }
  // Thumbnails are small, so every workstation keeps all of them, outside the quota.
  const thumbnails = files
    .filter(({ id, thumbnails }) =>
      thumbnails.some((thumbnail) => !stored.has(thumbnailBlob(id, thumbnail).name)),
    )
    .filter(({ holders }) => holders.some((holder) => reachable.has(holder)))
    .map((file): Step => ({ type: 'fetchThumbnails', file }));
  const isDue = (file: StoredFile) => !isScanned(file) || lacksHotends(file);
  const isAwaited = (file: StoredFile) =>
    (isDue(file) || (situation.needsObjects === true && file.plates.some(lacksObjects))) && isNeeded(file.id);
  const scans = (isUrgent: boolean) =>
    files
      .filter(
        (file) =>
          stored.has(file.id) &&
          (isAwaited(file) || isDue(file) || isUnread(file) || file.plates.some(lacksPicture)),
      )
      .filter((file) => isAwaited(file) === isUrgent)
      .map(({ id }): Step => ({ type: 'scan', id }));
  // Open jobs wait for their files' scans.
  return [...steps, ...scans(true), ...planContents(situation, files), ...thumbnails, ...scans(false)];
}

const totalBytes = (files: readonly StoredFile[]) => sumBy(files, 'sizeBytes');

/** Fills the available space with the files of open jobs, then those with too few copies, then the newest. */
function planContents(situation: Situation, files: readonly StoredFile[]): readonly Step[] {
  const { self, members, reachable, isNeeded, stored, quotaBytes, spareBytes } = situation;
  const copiesOn = (workstations: ReadonlySet<string>, { holders }: StoredFile) =>
    holders.filter((holder) => holder !== self && workstations.has(holder)).length;
  const isScarce = (file: StoredFile) => copiesOn(members, file) < MIN_COPIES;

  const held = files.filter(({ id }) => stored.has(id));
  const budget = Math.min(quotaBytes, totalBytes(held) + spareBytes);
  const movable = files.filter((file) =>
    stored.has(file.id) ? !isScarce(file) : copiesOn(reachable, file) > 0,
  );
  if (totalBytes(held) <= budget && movable.every(({ id }) => stored.has(id))) return [];
  const candidates = movable
    .map((file) => ({ file, priority: isNeeded(file.id) ? 2 : Number(isScarce(file)) }))
    .sort((a, b) => b.priority - a.priority || b.file.createdAt - a.file.createdAt);

  const wanted: StoredFile[] = [];
  const evicted: StoredFile[] = [];
  let unassigned = budget - totalBytes(held.filter(isScarce));
  for (const { file } of candidates) {
    if (file.sizeBytes <= unassigned) {
      unassigned -= file.sizeBytes;
      if (!stored.has(file.id)) wanted.push(file);
    } else if (stored.has(file.id) && copiesOn(reachable, file) >= MIN_COPIES) evicted.push(file);
  }

  // A copy that cannot be evicted while its other holders are off still takes up space.
  let room = budget - totalBytes(held) + totalBytes(evicted);
  const steps = evicted.map((file): Step => ({ type: 'evict', file }));
  for (const file of wanted) {
    if (file.sizeBytes > room) continue;
    room -= file.sizeBytes;
    steps.push({ type: 'fetch', file });
  }
  return steps;
}
