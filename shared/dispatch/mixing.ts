/** Books the other jobs that a print makes parts for, on a mixed plate that is sliced already or is yet to be. */
import { entryOf, findPart } from '../domain/parts/plates.ts';
import { canSharePlate } from '../domain/jobs/mixing.ts';
import { awaitsFile, type Part } from '../domain/parts/schema.ts';
import { bedOf, fillPlate, type Limits, type Mixable, mixableOf } from '../domain/slicing/mixing.ts';
import { hasFailed } from '../domain/slicing/schema.ts';
import { areaFor, hasSlicer, membersOfMix } from '../domain/slicing/tasks.ts';
import { sumBy } from '../lib/arrays.ts';
import { MINUTE_MS } from '../lib/time.ts';
import { weakMemo } from '../lib/weak-memo.ts';
import { nextWithin } from './hours.ts';
import type { Fit, JobState, Mix, Model, Records } from './model.ts';
import type { Match } from './supply.ts';

/** How long a printer waits for the models that arrived with its job, and then for their plate. It then prints one. */
const WAIT_MS = 2 * MINUTE_MS;
/** A plate is sliced this long before its start. */
export const AHEAD_MS = 10 * MINUTE_MS;

export const NO_MIX: Mix = { others: [], ms: 0, mg: 0, wanted: null, isComing: false };

/** Its members' jobs get their parts in queue order. */
function slicedMix({ shop }: Model, { work: lead, jobPlate, group }: Fit): Mix {
  const taken = new Map([[lead.job.part, jobPlate.partsPerPlate]]);
  const others = [...group.fits.keys()].flatMap((work) => {
    const { id, part } = work.job;
    const { member, quantity = 0 } = entryOf(findPart(shop, part), jobPlate) ?? {};
    const parts = member?.jobs.includes(id) ? Math.min(work.waiting, quantity - (taken.get(part) ?? 0)) : 0;
    if (parts > 0) taken.set(part, (taken.get(part) ?? 0) + parts);
    return parts > 0 ? { work, parts } : [];
  });
  return { ...NO_MIX, others };
}

/** The profile with which PrintRaft has sliced the job's next plate. */
const profileOf = ({ shop }: Model, { work, jobPlate }: Fit) =>
  entryOf(findPart(shop, work.job.part), jobPlate)?.slice?.profile;

/** The request that each job is a member of, unless that has lapsed. */
const requestsIn = weakMemo((shop: Records) => {
  const requests = [...shop.slicings.values()].flatMap(({ mix }) => mix ?? []);
  return new Map(
    requests.flatMap((request) => membersOfMix(shop, request).map(({ job }) => [job.id, request] as const)),
  );
});

/** When the latest part was made whose model is being rendered, or sliced for the first time. */
const latestArrival = weakMemo(({ parts, slicings }: Records) => {
  function isOnItsWay(part: Part): boolean {
    const attempts = slicings.get(part.id)?.attempts ?? [];
    const isMade = awaitsFile(part) ? parts.get(part.personal?.of)?.template : part.personal && part.model;
    return part.plates.length === 0 && !attempts.some(hasFailed) && (Boolean(isMade) || attempts.length > 0);
  }
  return parts
    .values()
    .reduce((at, part) => (isOnItsWay(part) ? Math.max(at, part.createdAt) : at), -Infinity);
});

/** A plate that a person clears should be finished by closing time, or else by opening time. */
function limitsOf(model: Model, { printer, fit, supplies }: Match, at: number): Omit<Limits, 'bed'> {
  const { staffed } = model;
  const startAt = printer.freeAt < Infinity ? Math.max(at, printer.freeAt) : at;
  const changes = fit.ejects ? [] : staffed.flatMap((period) => [period.startAt, period.endAt]);
  const mg = sumBy(fit.jobPlate.materials, 'weightMg');
  return {
    startAt,
    endBy: changes.find((change) => change >= startAt + fit.ms) ?? Infinity,
    readyAt: (endAt) => (fit.ejects ? endAt : nextWithin(staffed, endAt)),
    mg: Math.min(
      ...supplies.map(({ need, spool }) => (need.mg > 0 ? (spool.leftMg * mg) / need.mg : Infinity)),
    ),
  };
}

/** @param at when the printer chooses, in epoch ms */
export function mixOf(model: Model, match: Match, at: number): Mix {
  const { shop, now, isOnline = () => true } = model;
  const { fit } = match;
  if (fit.jobPlate.member) return slicedMix(model, fit);
  const profile = shop.files.get(fit.work.job.order === null ? null : profileOf(model, fit));
  if (!profile?.profile || !hasSlicer(shop, profile, isOnline)) return NO_MIX;
  const { id: profileId } = profile;
  const mixable = ({ job, waiting }: JobState) =>
    mixableOf(shop, shop.jobs.get(job.id) ?? job, waiting, profileId);
  const lead = mixable(fit.work);
  const request = requestsIn(shop).get(fit.work.job.id);
  const isOverdue = request !== undefined && at === now && now > request.at + WAIT_MS;
  // Its full plates come first.
  if (lead?.quantity !== fit.work.waiting || request?.hasFailed || isOverdue) return NO_MIX;
  function* queue(): Generator<Mixable> {
    for (const other of fit.group.fits.values()) {
      const { work, automatic, ejects } = other;
      const isAlike = work !== fit.work && automatic === fit.automatic && ejects === fit.ejects;
      if (!isAlike || requestsIn(shop).get(work.job.id) !== request || !canSharePlate(work.job, fit.work.job))
        continue;
      const found = profileOf(model, other) === profileId && mixable(work);
      if (found) yield found;
    }
  }
  const bed = bedOf(profile, areaFor(shop, profile));
  // A name that arrives while a plate is being sliced takes the next one.
  const members = request
    ? [lead, ...queue()]
    : fillPlate(lead, queue(), { ...limitsOf(model, match, at), bed });
  const others = members.slice(1);
  const arrivedAt = lead.job.createdAt;
  const isGathering = !request && now < arrivedAt + WAIT_MS && latestArrival(shop) > arrivedAt - AHEAD_MS;
  const wanted = {
    profile: profileId,
    members: members.map(({ job, quantity }) => ({ job: job.id, quantity })),
  };
  return {
    others: others.flatMap(({ job, quantity: parts }) => {
      const work = model.jobs.get(job.id);
      return work ? { work, parts } : [];
    }),
    ms: sumBy(others, 'ms'),
    mg: sumBy(others, 'mg'),
    wanted: request || isGathering || others.length === 0 ? null : wanted,
    isComing: isGathering || others.length > 0,
  };
}
