/** Deletes the attachments and the personalised files of old orders, which are seldom needed again. */
import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import { accept, command, edit } from '../handler.ts';
import { awaitsFile, fileIdsIn, type Part } from '../parts/schema.ts';
import { hasLiveAttempt } from '../prints/schema.ts';
import { Count } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { byAttachment, byFile, byItem, byPart } from '../state/keys.ts';
import type { Steps } from '../steps.ts';
import { type Id, inIdOrder } from '../text.ts';
import type { StoredFile } from '../files/schema.ts';
import { sweepLooseFiles } from './attachments.ts';
import { isClosed } from './schema.ts';

/** The most parts, and the most orders, whose files one command deletes. */
export const MAX_CLEARED_PARTS = 200;

export const OrderFiles = z.object({
  parts: Count.meta({ description: 'The personalised parts that would lose their files.' }),
  orders: Count.meta({ description: 'The orders that would lose their attachments.' }),
  files: Count.meta({
    description: 'The files that would be deleted, since no other part or order has them.',
  }),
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

/**
 * Returns the file if only these parts use it and it is not a profile. Files can be shared: two buyers who
 * are both called Emma get the same one.
 */
function fileOnlyOf(draft: Draft, parts: ReadonlySet<Part>, id: Id) {
  const file = draft.get('files', id);
  const isOnlyTheirs = draft.find('parts', byFile(id)).every((part) => parts.has(part));
  return file?.profile === null && isOnlyTheirs ? file : undefined;
}

function* filesOnlyOf(draft: Draft, parts: readonly Part[]) {
  const owners = new Set(parts);
  for (const id of new Set(parts.flatMap(fileIdsIn))) yield fileOnlyOf(draft, owners, id);
}

/**
 * Each attachment, with the closed orders from before `before` that list it. `isOnlyTheirs` is true if no other order
 * does.
 */
function* oldAttachments(draft: Draft, before: number) {
  for (const file of [...draft.all('attachedFiles')].sort(inIdOrder)) {
    const all = draft.find('orders', byAttachment(file.id));
    const orders = all.filter((order) => isClosed(order) && order.createdAt < before).map(({ id }) => id);
    yield { file, orders, isOnlyTheirs: all.length > 0 && orders.length === all.length };
  }
}

function deleteAttachments(draft: Draft, before: number): void {
  const orders = new Set<Id>();
  for (const id of oldAttachments(draft, before).flatMap((old) => old.orders))
    if (orders.add(id).size === MAX_CLEARED_PARTS) break;
  for (const order of orders) {
    const attachments = draft.get('orders', order)?.attachments ?? [];
    edit(draft, 'orders', order, { attachments: [] });
    for (const { id } of attachments)
      if (draft.get('attachedFiles', id) && draft.find('orders', byAttachment(id)).length === 0)
        draft.remove('attachedFiles', id);
  }
  sweepLooseFiles(draft);
}

/** What repeating `settings.deleteOrderFiles` until nothing is left would delete. */
export function* measureOrderFiles(draft: Draft, before: number): Steps<OrderFiles> {
  const parts: Part[] = [];
  for (const part of oldParts(draft, before)) {
    parts.push(part);
    yield;
  }
  const files: Pick<StoredFile, 'sizeBytes'>[] = [];
  for (const file of filesOnlyOf(draft, parts)) {
    if (file) files.push(file);
    yield;
  }
  const orders = new Set<Id>();
  for (const old of oldAttachments(draft, before)) {
    for (const id of old.orders) orders.add(id);
    if (old.isOnlyTheirs) files.push(old.file);
    yield;
  }
  return {
    parts: parts.length,
    orders: orders.size,
    files: files.length,
    sizeBytes: sumBy(files, 'sizeBytes'),
  };
}

export const deleteOrderFiles = command(
  {
    permission: 'settings.manage',
    summary: `Permanently delete the files of up to ${MAX_CLEARED_PARTS} personalised parts of closed orders, oldest first, and the attachments of as many orders. A replacement then waits for a new file.`,
    batchable: false,
  },
  z.object({
    before: Count.meta({ description: 'Only for orders placed before this time, in epoch milliseconds.' }),
  }),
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
    deleteAttachments(draft, before);
    return accept(draft.settings.id);
  },
);
