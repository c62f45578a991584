/** Chooses the other jobs whose parts share a print's plate, whether that plate is sliced already or not. */
import { entryOf, findPart } from '../domain/parts/plates.ts';
import { canSharePlate } from '../domain/jobs/mixing.ts';
import { partsToSlice } from '../domain/orders/schema.ts';
import { awaitsFile, type Part } from '../domain/parts/schema.ts';
import { bedOf, fillPlate, type Limits, type Mixable, mixableOf } from '../domain/slicing/mixing.ts';
import { hasFailed } from '../domain/slicing/schema.ts';
import { areaFor, membersOfMix } from '../domain/slicing/tasks.ts';
import { sumBy } from '../lib/arrays.ts';
import { MINUTE_MS } from '../lib/time.ts';
import { weakMemo } from '../lib/weak-memo.ts';
import { nextWithin } from './hours.ts';
import type { Fit, JobState, Mix, Model, Records } from './model.ts';
import type { Match } from './supply.ts';
import { hasSlicer } from '../domain/slicing/workstations.ts';

/**
 * How long a printer waits for more 3D models to arrive for a mixed plate, and then again for that plate to
 * be sliced. After that, it prints its own job alone.
 */
const WAIT_MS = 2 * MINUTE_MS;
/** A mixed plate is sliced this long before its planned start. */
export const AHEAD_MS = 10 * MINUTE_MS;

export const NO_MIX: Mix = { others: [], ms: 0, mg: 0, wanted: null, isAwaited: false };

/**
 * The other jobs' parts on a mixed plate that is sliced already. The parts go to the plate's jobs in queue
 * order.
 */
function slicedMix({ shop }: Model, { jobState: lead, jobPlate, group }: Fit): Mix {
  const taken = new Map([[lead.job.part, jobPlate.partsPerPlate]]);
  const others = [...group.fits.keys()].flatMap((jobState) => {
    const { id, part } = jobState.job;
    const { member, quantity = 0 } = entryOf(findPart(shop, part), jobPlate) ?? {};
    const parts = member?.jobs.includes(id)
      ? Math.min(jobState.unbookedParts, quantity - (taken.get(part) ?? 0))
      : 0;
    if (parts > 0) taken.set(part, (taken.get(part) ?? 0) + parts);
    return parts > 0 ? { jobState, parts } : [];
  });
  return { ...NO_MIX, others };
}

/** The profile with which PrintRaft has sliced the job's next plate. */
const profileOf = ({ shop }: Model, { jobState, jobPlate }: Fit) =>
  entryOf(findPart(shop, jobState.job.part), jobPlate)?.slice?.profile;

/** Maps each job's id to the request for a mixed plate that still includes it. */
const requestsIn = weakMemo((shop: Records) => {
  const requests = [...shop.slicings.values()].flatMap(({ mix }) => mix ?? []);
  return new Map(
    requests.flatMap((request) => membersOfMix(shop, request).map(({ job }) => [job.id, request] as const)),
  );
});

/** The creation time of the newest part that an order waits for, and whose model is still being rendered or sliced. */
const latestArrival = weakMemo(({ orders, parts, slicings }: Records) => {
  function isBeingPrepared(part: Part): boolean {
    const attempts = slicings.get(part.id)?.attempts ?? [];
    const isGenerated = awaitsFile(part)
      ? parts.get(part.personal?.of)?.template
      : part.personal && part.model;
    return (
      part.plates.length === 0 && !attempts.some(hasFailed) && (Boolean(isGenerated) || attempts.length > 0)
    );
  }
  return [...orders.values()]
    .flatMap((order) => order.items.filter((item) => partsToSlice(order, item) > 0))
    .flatMap((item) => parts.get(item.part) ?? [])
    .reduce((at, part) => (isBeingPrepared(part) ? Math.max(at, part.createdAt) : at), -Infinity);
});

/**
 * The limits for adding parts to a plate. If a person has to clear the plate, the added parts must not push
 * its end past the next closing or opening time. With staff from 9:00 to 17:00 and a start at 14:00, a 1 h
 * plate may grow to end at 17:00, and a 4 h plate to end at 9:00.
 */
function limitsOf(model: Model, { printer, fit, supplies }: Match, at: number): Omit<Limits, 'bed'> {
  const { staffed } = model;
  const startAt = printer.freeAt < Infinity ? Math.max(at, printer.freeAt) : at;
  const shiftChanges = fit.ejects ? [] : staffed.flatMap((period) => [period.startAt, period.endAt]);
  const mg = sumBy(fit.jobPlate.materials, 'weightMg');
  return {
    startAt,
    endBy: shiftChanges.find((changeAt) => changeAt >= startAt + fit.ms) ?? Infinity,
    readyAt: (endAt) => (fit.ejects ? endAt : nextWithin(staffed, endAt)),
    mg: Math.min(
      ...supplies.map(({ need, spool }) => (need.mg > 0 ? (spool.leftMg * mg) / need.mg : Infinity)),
    ),
  };
}

/**
 * Chooses which other jobs' parts go on a match's plate.
 * @param at the time of the round, in epoch ms
 */
export function mixOf(model: Model, match: Match, at: number): Mix {
  const { shop, now, isOnline = () => true } = model;
  const { fit } = match;
  if (fit.jobPlate.member) return slicedMix(model, fit);
  const profile = shop.files.get(fit.jobState.job.order === null ? null : profileOf(model, fit));
  if (!profile?.profile || !hasSlicer(shop, profile, isOnline)) return NO_MIX;
  const { id: profileId } = profile;
  const mixable = ({ job, unbookedParts }: JobState) =>
    mixableOf(shop, shop.jobs.get(job.id) ?? job, unbookedParts, profileId);
  const lead = mixable(fit.jobState);
  const request = requestsIn(shop).get(fit.jobState.job.id);
  const isOverdue = request !== undefined && at === now && now > request.at + WAIT_MS;
  // Only a job's last parts are mixed, so its full plates are printed first.
  if (lead?.quantity !== fit.jobState.unbookedParts || request?.hasFailed || isOverdue) return NO_MIX;
  function* queue(): Generator<Mixable> {
    for (const other of fit.group.fits.values()) {
      const { jobState, automatic, ejects } = other;
      const isAlike = jobState !== fit.jobState && automatic === fit.automatic && ejects === fit.ejects;
      if (
        !isAlike ||
        requestsIn(shop).get(jobState.job.id) !== request ||
        !canSharePlate(jobState.job, fit.jobState.job)
      )
        continue;
      const found = profileOf(model, other) === profileId && mixable(jobState);
      if (found) yield found;
    }
  }
  const bed = bedOf(profile, areaFor(shop, profile));
  // Once a mixed plate has been requested, its jobs are fixed, and a job that arrives later goes on the next
  // plate.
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
      const jobState = model.jobs.get(job.id);
      return jobState ? { jobState, parts } : [];
    }),
    ms: sumBy(others, 'ms'),
    mg: sumBy(others, 'mg'),
    wanted: request || isGathering || others.length === 0 ? null : wanted,
    isAwaited: isGathering || others.length > 0,
  };
}
