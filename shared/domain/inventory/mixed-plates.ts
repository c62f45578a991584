/** Decides after each command which jobs a mixed plate serves, and whether it is still worth printing. */
import { distinct, distinctBy, lowestBy, sumBy } from '../../lib/arrays.ts';
import { isSameValue } from '../canonical.ts';
import { viewIn } from '../jobs/figures.ts';
import { canSharePlate, filamentKey, isHeldOrPending } from '../jobs/mixing.ts';
import { partsOn } from '../jobs/parts.ts';
import { inQueueOrder } from '../jobs/queue.ts';
import { waitingParts } from '../jobs/schema.ts';
import type { Job, Print } from '../model.ts';
import { neededParts } from '../orders/schema.ts';
import { type MemberOfPlate, membersOf, putMember } from '../parts/members.ts';
import { objectNameIn } from '../parts/object-names.ts';
import { canBeSameMaterial, findPlate, libraryOf, mainMaterial, materialOf } from '../parts/plates.ts';
import { isOutdated, isSamePlate, type Member, type PlateRef } from '../parts/schema.ts';
import { isUploading, withdrawUpload } from '../prints/attempts.ts';
import type { Draft, Touched } from '../state/draft.ts';
import { byPart, ON_PRINTERS } from '../state/keys.ts';
import type { Id } from '../text.ts';
import { isLive } from './owned-jobs.ts';

type MemberStatus = Pick<Member, 'state' | 'jobs' | 'heldBy'>;
type StatusOf = (member: MemberOfPlate) => MemberStatus;

const withdrawn: StatusOf = ({ member }) => ({ state: 'withdrawn', jobs: member.jobs, heldBy: null });

function platesAffectedBy(draft: Draft, { table, id }: Touched): readonly PlateRef[] {
  if (table === 'prints') return [draft.get(table, id) ?? []].flat().filter(({ members }) => members.length);
  const part = table === 'parts' ? id : table === 'jobs' ? draft.get(table, id)?.part : null;
  return (
    draft.get('parts', part)?.plates.filter(({ member }) => member && member.state !== 'withdrawn') ?? []
  );
}

/**
 * The plates that a person had sliced for an order whose cancellation has just been undone, if over half of
 * their objects are wanted again. A plate is left out if any of its parts has another mixed plate, which may
 * have replaced it.
 */
function platesToReopen(draft: Draft, touched: Touched): readonly PlateRef[] {
  if (touched.table !== 'orders' || touched.before?.state !== 'cancelled') return [];
  const order = draft.get('orders', touched.id);
  if (order?.state !== 'open') return [];
  return order.items
    .flatMap(({ part }) => draft.get('parts', part)?.plates ?? [])
    .filter(({ member }) => member?.state === 'withdrawn' && !member.isAutomatic)
    .filter((plate) => {
      const members = membersOf(draft, plate);
      const wanted = sumBy(members, ({ part, entry }) =>
        Math.min(entry.quantity, partsNeeded(draft, part.id)),
      );
      return (
        2 * wanted > sumBy(members, ({ entry }) => entry.quantity) &&
        members.every(({ part, entry }) => part.plates.every((other) => other === entry || !other.member))
      );
    });
}

/** How many of a part the orders still lack. */
const partsNeeded = (draft: Draft, part: Id) =>
  sumBy(draft.find('orders', byPart(part)), (order) =>
    sumBy(order.items, (item) => (item.part === part ? Math.max(0, neededParts(order, item)) : 0)),
  );

/** The orders' jobs that could use a member's part from this plate, in queue order. */
function jobsWaitingFor(draft: Draft, { part, entry }: MemberOfPlate): Job[] {
  if (isOutdated(part, entry) || part.supersededBy !== null) return [];
  const material = materialOf(libraryOf(draft), entry);
  return draft
    .find('jobs', byPart(part.id))
    .filter((job) => job.order !== null && isLive(draft, job) && waitingParts(viewIn(draft, job)) > 0)
    .filter((job) => canBeSameMaterial(material, mainMaterial(job.materials)))
    .sort(inQueueOrder);
}

/**
 * A plate that PrintRaft sliced is withdrawn as soon as one of its jobs is held, asks for something else or wants fewer
 * parts, since slicing again costs nobody any work.
 */
function reviewAutomatic(draft: Draft, members: readonly MemberOfPlate[]): StatusOf {
  const jobs = members.flatMap((listed) =>
    jobsWaitingFor(draft, listed).filter(
      (job) => job.id === listed.member.jobs[0] && waitingParts(viewIn(draft, job)) >= listed.entry.quantity,
    ),
  );
  const isWanted =
    jobs.length === members.length &&
    jobs.every((job) => !isHeldOrPending(job) && canSharePlate(job, jobs[0] ?? job));
  return isWanted ? ({ member }) => ({ state: 'open', jobs: member.jobs, heldBy: null }) : withdrawn;
}

/**
 * A plate that a person sliced is kept while over half of its objects are wanted in the same filament: 7 of
 * 12 will do, but not 6.
 */
function reviewHandSliced(draft: Draft, plate: PlateRef, members: readonly MemberOfPlate[]): StatusOf {
  const waiting = new Map(members.map((listed) => [listed, jobsWaitingFor(draft, listed)]));
  function servedIn(filament: string) {
    let wanted = 0;
    const served = new Map<MemberOfPlate, Job[]>();
    for (const [listed, jobs] of waiting) {
      let left = listed.entry.quantity;
      const servedJobs: Job[] = [];
      for (const job of jobs) {
        if (left === 0 || filamentKey(job) !== filament) continue;
        left -= Math.min(left, waitingParts(viewIn(draft, job)));
        servedJobs.push(job);
      }
      wanted += listed.entry.quantity - left;
      served.set(listed, servedJobs);
    }
    return { wanted, served };
  }
  const filaments = distinct([...waiting.values()].flat().map(filamentKey));
  const [best] = lowestBy(filaments.map(servedIn), ({ wanted }) => -wanted);
  const file = draft.get('files', plate.fileId);
  const labelled = (file && findPlate(file, plate.plateIndex)?.labelled) ?? [];
  const namedCount = distinct(labelled.flatMap(({ name }) => objectNameIn(name) ?? [])).length;
  const total = Math.max(
    namedCount,
    sumBy(members, ({ entry }) => entry.quantity),
  );
  if (best === undefined || 2 * best.wanted <= total) return withdrawn;
  const heldBy = [...best.served.values()].flat().find(isHeldOrPending)?.id ?? null;
  return (listed) => ({ state: 'open', jobs: best.served.get(listed)?.map(({ id }) => id) ?? [], heldBy });
}

function reviewPlate(
  draft: Draft,
  plate: PlateRef,
  members: readonly MemberOfPlate[],
  isStarted: boolean,
): StatusOf {
  if (isStarted) return ({ member }) => ({ state: 'started', jobs: member.jobs, heldBy: null });
  if (members.some(({ member }) => member.state === 'withdrawn')) return withdrawn;
  return members[0]?.member.isAutomatic
    ? reviewAutomatic(draft, members)
    : reviewHandSliced(draft, plate, members);
}

/**
 * Whether a print that is still being uploaded must be withdrawn: one of its jobs is held or awaits approval, or no
 * open order needs it.
 */
function mustNotStart(draft: Draft, print: Print): boolean {
  const jobs = print.members.flatMap(({ part }) => draft.find('jobs', byPart(part)));
  const served = jobs.filter(
    (job) =>
      isLive(draft, job) &&
      draft.get('orders', job.order)?.state === 'open' &&
      (job.id === print.job || job.coveredBy.includes(print.id)),
  );
  return served.length === 0 || served.some(isHeldOrPending);
}

/**
 * Reviews the mixed plates that a command has affected. Call it after `settle`.
 * @returns the changes to make. After each, jobs and orders have to be brought up to date, as after a
 * command.
 */
export function reviewMixedPlates(draft: Draft): (() => void)[] {
  const reopened = draft
    .touched()
    .flatMap((touched) => platesToReopen(draft, touched))
    .flatMap((plate) => membersOf(draft, plate));
  const reopenings = reopened.map(
    ({ part, entry, member }) =>
      () =>
        putMember(draft, part.id, entry, { ...member, state: 'open', jobs: [] }),
  );
  const affected = draft.touched().flatMap((touched) => platesAffectedBy(draft, touched));
  const reviews = distinctBy(affected, ({ fileId, plateIndex }) => `${fileId}/${plateIndex}`).flatMap(
    (plate) => {
      const members = membersOf(draft, plate);
      const prints = draft
        .find('prints', ON_PRINTERS)
        .filter((print) => isSamePlate(print, plate) && print.members.length > 0 && partsOn(print) > 0);
      const unwanted = prints.filter(isUploading).filter((print) => mustNotStart(draft, print));
      if (unwanted.length > 0) return unwanted.map((print) => () => withdrawUpload(draft, print));
      const statusOf = reviewPlate(draft, plate, members, prints.length > 0);
      return members.flatMap((listed) => {
        const member = { ...listed.member, ...statusOf(listed) };
        if (isSameValue(member, listed.member)) return [];
        return () => putMember(draft, listed.part.id, listed.entry, member);
      });
    },
  );
  return [...reopenings, ...reviews];
}
