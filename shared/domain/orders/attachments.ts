/** Keeps the contents of an attachment for as long as an order has it. */
import { distinct, distinctBy } from '../../lib/arrays.ts';
import { DAY_MS } from '../../lib/time.ts';
import { newRecord } from '../fields.ts';
import { attachedFileFields, type Attachment } from '../files/attachment-schema.ts';
import { NewFile } from '../files/handlers.ts';
import { accept, command } from '../handler.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byAttachment } from '../state/keys.ts';
import { inIdOrder } from '../text.ts';

/** How long an upload that no order lists is kept, for an undo or an unsaved form. A form's draft lasts 7 days. */
const LOOSE_MS = 8 * DAY_MS;
/** The most uploads that one command removes. */
const MAX_SWEPT = 200;

/** Registers an upload that the workstation `holder` has on disk, so that an order can attach it. */
export const addAttachment = command(
  { permission: 'files.upload' },
  NewFile.pick({ id: true, name: true, sizeBytes: true, holder: true }),
  (draft, { holder, ...added }, { at }) => {
    const file =
      draft.get('attachedFiles', added.id) ?? newRecord(attachedFileFields, { ...added, createdAt: at });
    draft.put('attachedFiles', {
      ...file,
      holders: distinct([...file.holders, holder]),
      senders: distinct([...file.senders, draft.submitter ?? []].flat()),
      looseAt: at,
    });
    sweepLooseFiles(draft);
    return accept(file.id);
  },
);

/** Removes the uploads that no order has listed for 8 days. Each workstation then deletes its copy. */
export function sweepLooseFiles(draft: Draft): void {
  const expired = [...draft.all('attachedFiles')].filter(
    ({ looseAt }) => looseAt !== null && looseAt + LOOSE_MS < draft.at,
  );
  for (const file of expired.sort(inIdOrder).slice(0, MAX_SWEPT)) {
    if (draft.find('orders', byAttachment(file.id)).length === 0) draft.remove('attachedFiles', file.id);
    else draft.put('attachedFiles', { ...file, looseAt: null });
  }
}

const without = (attachments: readonly Attachment[], others: readonly Attachment[]) =>
  attachments.filter(({ id }) => !others.some((other) => other.id === id));

/**
 * Checks that each new attachment has been uploaded, and drops repeats. A submitter who names someone else's upload
 * gets the same refusal as for an unknown one.
 */
export function resolveAttachments(
  draft: Draft,
  given: readonly Attachment[],
  before: readonly Attachment[] = [],
): readonly Attachment[] | Refusal {
  const { submitter } = draft;
  const missing = without(given, before).find(({ id }) => {
    const file = draft.get('attachedFiles', id);
    return file === undefined || (submitter !== null && !file.senders.includes(submitter));
  });
  return missing
    ? { code: 'attachmentGone', params: { name: missing.name } }
    : distinctBy(given, ({ id }) => id);
}

/**
 * Starts the `LOOSE_MS` countdown for each attachment that was removed from an order. Call it whenever an
 * order's attachments may have changed.
 */
export function releaseAttachments(
  draft: Draft,
  before: readonly Attachment[],
  after: readonly Attachment[],
): void {
  const removed = without(before, after).flatMap(({ id }) => draft.get('attachedFiles', id) ?? []);
  for (const file of removed) draft.put('attachedFiles', { ...file, looseAt: draft.at });
  if (removed.length > 0) sweepLooseFiles(draft);
}
