/** Whose parts a print of a mixed plate makes, and which of them its printer left out. */
import { finishedOutcome, ownShare } from '../jobs/parts.ts';
import type { Job, Print } from '../model.ts';
import { membersOf } from '../parts/members.ts';
import { objectNameIn } from '../parts/object-names.ts';
import { findPlate } from '../parts/plates.ts';
import { isOutdated, type PlateRef } from '../parts/schema.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { filamentKey } from '../jobs/mixing.ts';
import { upperCase } from '../letter-case.ts';

/**
 * The members and the number of parts for a print of a mixed plate. Undefined if the plate is not mixed, or
 * does not make the starting job's part. A personalised part is assigned to its last job even if that job was
 * cancelled, so that its order line bears the cost.
 */
export function mixedContents(
  draft: Draft,
  starter: Job,
  plate: PlateRef,
): Pick<Print, 'members' | 'parts'> | undefined {
  const current = membersOf(draft, plate).filter(({ part, entry }) => !isOutdated(part, entry));
  if (!current.some(({ part }) => part.id === starter.part)) return undefined;
  const members = current.map(({ part, member: { objects, share, jobs } }) => {
    const last = part.personal ? draft.find('jobs', byPart(part.id)).at(-1) : undefined;
    const other = jobs[0] ?? (last && filamentKey(last) === filamentKey(starter) ? last.id : null);
    return { part: part.id, job: part.id === starter.part ? starter.id : other, objects, share };
  });
  return { members, parts: objectsOn({ members }).length };
}

const objectsOn = ({ members }: Pick<Print, 'members'>) => members.flatMap(({ objects }) => objects);

/** The objects of a mixed print that nobody has rejected. */
export const goodObjectsOn = (print: Print): string[] =>
  objectsOn(print).filter((name) => !print.rejects.some(({ object }) => object === name));

/** The good objects that are for the print's own job. */
export const ownGoodObjectsOn = (print: Print): string[] =>
  goodObjectsOn(print).filter((name) => print.members[ownShare(print).member ?? -1]?.objects.includes(name));

/**
 * The objects that the printer left out. If one of them cannot be identified, any may be missing, so all are returned.
 */
export function skippedObjectsOn(draft: Draft, print: Print): string[] {
  const labels = print.reading?.track?.skipped ?? print.reading?.skipped ?? [];
  const file = draft.get('files', print.fileId);
  const labelled = (file && findPlate(file, print.plateIndex)?.labelled) ?? [];
  const names = labels.map(
    (skipped) => objectNameIn(skipped) ?? labelled.find(({ label }) => label === upperCase(skipped))?.name,
  );
  const isUnidentified =
    names.includes(undefined) || (labels.length === 0 && Boolean(print.reading?.skippedParts));
  return objectsOn(print).filter((name) => isUnidentified || names.includes(name));
}

/** Rejects objects of a finished print. The print counts as failed only once all its objects are bad. */
export function withBadObjects(print: Print, objects: readonly string[], reason: string): Print {
  const rejects = [...print.rejects, ...objects.map((object) => ({ parts: 1, reason, object }))];
  return { ...print, rejects, outcome: finishedOutcome({ parts: print.parts, rejects }) };
}

/** The open jobs of a mixed print's members, without the one that started it. */
export const otherJobsOn = (draft: Draft, print: Print): Job[] =>
  print.members
    .flatMap(({ job }) => (job === print.job ? [] : (draft.get('jobs', job) ?? [])))
    .filter(({ completedAt }) => completedAt === null);
