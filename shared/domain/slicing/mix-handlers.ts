/** The commands that request a mixed plate and report the sliced result. */
import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import { addFile, NewFile, markQueued } from '../files/handlers.ts';
import { accept, command, edit, isResult, NO_PARAMS, notFound, refuse } from '../handler.ts';
import { isUsedByOthers } from '../access/ownership.ts';
import { addMembers, contentsOf, membersOf } from '../parts/members.ts';
import { objectNamesOf } from '../parts/object-names.ts';
import { findPlate, partsWith, entryOf } from '../parts/plates.ts';
import { type FilePlate, MAX_MIXED_OBJECTS, isSamePlate } from '../parts/schema.ts';
import { Parts, PlateIndex } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { byFile, byPart, ON_PRINTERS } from '../state/keys.ts';
import { Id } from '../text.ts';
import { saveSlicing, slicingOf } from './attempts.ts';
import { findClaim, OfTask, requireModel, STALE } from './handlers.ts';
import { MixRequest } from './schema.ts';
import { isSameValue } from '../canonical.ts';
import { MINUTE_MS } from '../../lib/time.ts';
import { isUnproven } from '../files/profiles.ts';

const isPending = (draft: Draft, part: Id, at: number) =>
  at - (slicingOf(draft, part).mix?.at ?? 0) < MINUTE_MS;

/**
 * Sent by the leader to request the mixed plate that a printer should start next. It replaces any earlier
 * request that has one of these jobs.
 */
export const requestMix = command(
  { permission: null },
  MixRequest.pick({ profile: true, members: true }),
  (draft, request, { at }) => {
    const jobs = request.members.map(({ job }) => job);
    const part = draft.get('jobs', jobs[0])?.part;
    if (!part || !draft.get('files', request.profile)?.profile) return STALE;
    // The dispatcher and the plan may both request the same plate. The second request must not restart the
    // wait for it.
    if (isSameValue(slicingOf(draft, part).mix?.members, request.members) && isPending(draft, part, at))
      return STALE;
    draft.event = 'unlogged';
    for (const { id, mix } of [...draft.all('slicings')]) {
      const hasLeadEnded = draft.get('jobs', mix?.members[0]?.job)?.completedAt !== null;
      if (mix && (hasLeadEnded || mix.members.some(({ job }) => jobs.includes(job))))
        saveSlicing(draft, id, { mix: null });
    }
    return saveSlicing(draft, part, { mix: { ...request, at, hasFailed: false } });
  },
);

/** Removes an automatic mixed plate that has been withdrawn, unless a print of it is still on a printer. */
function dropMixedPlate(draft: Draft, plate: FilePlate): void {
  if (draft.find('prints', ON_PRINTERS).some(({ fileId }) => fileId === plate.fileId)) return;
  for (const { part, entry } of membersOf(draft, plate))
    edit(draft, 'parts', part.id, { plates: part.plates.filter((other) => other !== entry) });
  if (draft.find('parts', byFile(plate.fileId)).length === 0) draft.remove('files', plate.fileId);
}

/** Adds the plate to the library and to each part that its objects are named for. */
export const finishMix = command(
  { permission: null },
  OfTask.extend({ file: NewFile }),
  (draft, { file, ...task }, meta) => {
    const found = findClaim(draft, task);
    const { mix } = slicingOf(draft, task.part);
    const profile = draft.get('files', task.profile);
    const [plate] = file.metadata.plates;
    if (!found || !plate || !profile?.profile || mix?.profile !== profile.id) return STALE;
    if (isUnproven(profile, file.metadata.slicerVersion)) return STALE;
    draft.event = 'unlogged';
    const jobOf = (part: Id) => mix.members.find(({ job }) => draft.get('jobs', job)?.part === part)?.job;
    const contents = contentsOf(draft, plate);
    if (contents.length < 2 || contents.some(({ part }) => jobOf(part.id) === undefined)) return STALE;
    for (const { part } of contents)
      for (const entry of draft.get('parts', part.id)?.plates ?? [])
        if (entry.member?.isAutomatic && entry.member.state === 'withdrawn' && entry.fileId !== file.id)
          dropMixedPlate(draft, entry);
    addFile.handle(draft, file, meta);
    // The plate has the profile's end G-code, so it ejects its parts if the profile does.
    edit(draft, 'files', file.id, { ejects: profile.ejects, inheritsEjection: profile.ejects });
    addMembers(draft, { fileId: file.id, plateIndex: plate.index }, contentsOf(draft, plate), ({ id }) => ({
      isAutomatic: true,
      jobs: [jobOf(id) ?? ''],
    }));
    return saveSlicing(draft, task.part, { attempts: found.others, mix: null });
  },
);

export const mixFile = command(
  {
    permission: 'jobs.manage',
    summary:
      "Say which models a sliced plate makes, if its objects have lost PrintRaft's names. Jobs are then queued for those models' orders.",
    batchable: false,
  },
  z.object({
    id: Id,
    plate: PlateIndex.nullish().meta({ description: 'Counted from 1. By default, the first sliced one.' }),
    parts: z
      .array(z.object({ part: Id, quantity: Parts.max(MAX_MIXED_OBJECTS) }))
      .min(1, 'must not be empty')
      .max(MAX_MIXED_OBJECTS, `must be at most ${MAX_MIXED_OBJECTS} parts`)
      .refine(
        (parts) => sumBy(parts, 'quantity') <= MAX_MIXED_OBJECTS,
        `must be at most ${MAX_MIXED_OBJECTS} objects in all`,
      ),
  }),
  (draft, { id, plate: plateIndex, parts }) => {
    const file = draft.get('files', id);
    if (file === undefined) return notFound('files', id);
    const plate = findPlate(file, plateIndex);
    if (plate === undefined)
      return refuse({
        code: 'noSuchPlate',
        params: { file: file.name, plates: file.plates.map(({ index }) => index) },
      });
    const ref = { fileId: id, plateIndex: plate.index };
    if (membersOf(draft, ref).some(({ member }) => member.state !== 'withdrawn'))
      return refuse({ code: 'alreadyDone', params: NO_PARAMS });
    const contents = [];
    for (const [named, rows] of Map.groupBy(parts, ({ part }) => part)) {
      const part = requireModel(draft, named);
      if (isResult(part)) return part;
      const amount = sumBy(rows, 'quantity');
      contents.push({ part, amount, objects: objectNamesOf(part.id, part.model, amount) });
    }
    for (const shopPart of partsWith(draft, ref).filter(({ submittedBy }) => submittedBy === null)) {
      const others = shopPart.plates.filter((entry) => !isSamePlate(entry, ref));
      const isUsed =
        isUsedByOthers(draft, shopPart, null) ||
        draft.find('jobs', byPart(shopPart.id)).length > 0 ||
        shopPart.hasHistory;
      if (entryOf(shopPart, ref)?.member) edit(draft, 'parts', shopPart.id, { plates: others });
      else if (isUsed || shopPart.model || others.length > 0)
        return refuse({ code: 'otherPart', params: { name: shopPart.name } });
      // The upload created a part for this plate. Nobody has used that part, so it can go.
      else draft.remove('parts', shopPart.id);
    }
    markQueued(draft, ref);
    addMembers(draft, ref, contents);
    return accept(id);
  },
);
