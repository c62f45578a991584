/** Deletes the files of old personalised orders, which are seldom printed again. */
import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import { accept, command, edit } from '../handler.ts';
import { awaitsFile, fileIdsIn, type Part } from '../parts/schema.ts';
import { hasLiveAttempt } from '../prints/schema.ts';
import { Count } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { byFile, byItem, byPart } from '../state/keys.ts';
import type { Steps } from '../steps.ts';
import { type Id, inIdOrder } from '../text.ts';
import { isClosed } from './schema.ts';

/** Bounds what one command changes. */
export const MAX_CLEARED_PARTS = 200;

export const OrderFiles = z.object({
  parts: Count.meta({ description: 'The personalised parts that would lose their files.' }),
  files: Count.meta({ description: 'The files that would be deleted, since no other part has them.' }),
  sizeBytes: Count.meta({ description: 'The size of one copy of those files.' }),
});
export type OrderFiles = z.output<typeof OrderFiles>;

const isNeeded = (draft: Draft, { id }: Part) =>
  !draft.find('orders', byItem(id)).every(isClosed) ||
  draft
    .find('jobs', byPart(id))
    .some((job) => job.completedAt === null || draft.printsOf(job.id).some(hasLiveAttempt));

/** The personalised parts with files that were ordered before a time and that no open work needs, oldest first. */
const oldParts = (draft: Draft, before: number) =>
  [...draft.all('archivedParts'), ...draft.all('parts')]
    .filter((part) => part.personal !== null && part.createdAt < before && !awaitsFile(part))
    .sort((a, b) => a.createdAt - b.createdAt || inIdOrder(a, b))
    .values()
    .filter((part) => !isNeeded(draft, part));

/** The file, unless it is a profile or some other part has it too, as when two buyers are both called Emma. */
function fileOnlyOf(draft: Draft, parts: ReadonlySet<Part>, id: Id) {
  const file = draft.get('files', id);
  const isOnlyTheirs = draft.find('parts', byFile(id)).every((part) => parts.has(part));
  return file?.profile === null && isOnlyTheirs ? file : undefined;
}

function* filesOnlyOf(draft: Draft, parts: readonly Part[]) {
  const owners = new Set(parts);
  for (const id of new Set(parts.flatMap(fileIdsIn))) yield fileOnlyOf(draft, owners, id);
}

/** What repeating `settings.deleteOrderFiles` until nothing is left would delete. */
export function* measureOrderFiles(draft: Draft, before: number): Steps<OrderFiles> {
  const parts: Part[] = [];
  for (const part of oldParts(draft, before)) {
    parts.push(part);
    yield;
  }
  const files = [];
  for (const file of filesOnlyOf(draft, parts)) {
    if (file) files.push(file);
    yield;
  }
  return { parts: parts.length, files: files.length, sizeBytes: sumBy(files, 'sizeBytes') };
}

export const deleteOrderFiles = command(
  {
    permission: 'settings.manage',
    summary: `Permanently delete the files of up to ${MAX_CLEARED_PARTS} personalised parts of closed orders, oldest first. A replacement then waits for a new file.`,
    batchable: false,
  },
  z.object({ before: Count.meta({ description: 'Only those ordered before this time, in epoch ms.' }) }),
  (draft, { before }) => {
    const parts = oldParts(draft, before).take(MAX_CLEARED_PARTS).toArray();
    for (const file of [...filesOnlyOf(draft, parts)]) if (file) draft.remove('files', file.id);
    for (const { id, personal } of parts) {
      edit(draft, 'parts', id, {
        plates: [],
        model: null,
        personal: personal && { ...personal, isRendered: false },
      });
      if (draft.get('slicings', id)) draft.remove('slicings', id);
    }
    return accept(draft.settings.id);
  },
);
