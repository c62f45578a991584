/** Recognises the sliced file of a plate that a person downloaded and sliced by hand. See `downloads.ts`. */
import type { LibraryFile } from '../files/schema.ts';
import { edit } from '../handler.ts';
import { askForApproval } from '../jobs/approval.ts';
import { addMembers, contentsOf, membersOf, withdrawPlate } from '../parts/members.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import type { PartPlate } from '../parts/schema.ts';
import type { Id } from '../text.ts';

const isReplacedBy = (draft: Draft, { member, fileId }: PartPlate, later: Id) =>
  member?.state === 'open' &&
  fileId !== later &&
  draft.get('files', fileId)?.printerModel === draft.get('files', later)?.printerModel;

/**
 * Call after `file.add`. Adds each plate to the parts that its objects are named for. A submitter's file is
 * skipped, since anyone can give an object such a name.
 * @param isPending whether the file needs approval, as one from a watched folder may
 */
export function recogniseUpload(
  draft: Draft,
  { id: fileId }: Pick<LibraryFile, 'id'>,
  isPending: boolean,
): void {
  for (const plate of draft.submitter === null ? (draft.get('files', fileId)?.plates ?? []) : []) {
    const ref = { fileId, plateIndex: plate.index };
    if (membersOf(draft, ref).some(({ member }) => member.state !== 'withdrawn')) continue;
    const contents = contentsOf(draft, plate);
    for (const { part } of contents) {
      // If the person has sliced a part again for the same printer model, the later file replaces the
      // earlier.
      for (const earlier of part.plates.filter((entry) => isReplacedBy(draft, entry, fileId)))
        withdrawPlate(draft, earlier);
      if (!isPending) continue;
      edit(draft, 'parts', part.id, { unreviewed: true });
      for (const job of draft.find('jobs', byPart(part.id)))
        if (job.completedAt === null && job.running === 0) askForApproval(draft, job.id);
    }
    addMembers(draft, ref, contents);
  }
}
