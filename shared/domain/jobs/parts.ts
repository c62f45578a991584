/**
 * Counts a job's parts. A job asks either for a number of plates (`copies`) or for a number of good parts
 * (`parts`). In the second case, `copies` is whatever it takes to reach that number.
 */
import { sumBy } from '../../lib/arrays.ts';
import type { Job, JobView, Print } from '../model.ts';
import { Copies, MAX_COPIES } from '../quantities.ts';
import type { Refusal } from '../results.ts';
import { staysOpen, waitingCopies } from './schema.ts';

type Amount = Pick<JobView, 'copies' | 'parts' | 'partsPerPlate'> & Partial<Pick<Job, 'coveredParts'>>;

const rejectedOn = ({ rejects }: Pick<Print, 'rejects'>) => sumBy(rejects, 'parts');
export const goodPartsOn = (print: Print) => (print.outcome === 'done' ? print.parts - rejectedOn(print) : 0);

/** The good parts that a print has made, or will make if it finishes. */
export const partsOn = (print: Print) => (print.outcome === 'running' ? print.parts : goodPartsOn(print));

/**
 * One part's share of a print, with that part's job, objects and rejects. For a mixed print, `member` is its position
 * in `members`.
 */
export type Share = Print & Readonly<{ member?: number; part?: string }>;

function shareAt(print: Print, member: number): Share {
  const { part, job = null, objects = [] } = print.members[member] ?? {};
  return {
    ...print,
    member,
    ...(part && { part }),
    job,
    parts: objects.length,
    rejects: print.rejects.filter(({ object = '' }) => objects.includes(object)),
    outputs: print.outputs.filter((output) => output.member === member),
  };
}

/** A share for each part on a mixed print. An ordinary print has one share, which is the print itself. */
export const sharesOf = (print: Print): Share[] =>
  print.members.length === 0 ? [print] : print.members.map((_, member) => shareAt(print, member));

/**
 * The share of the job that started the print. The other jobs treat the print like any other job's plate that
 * has parts for them.
 */
export function ownShare(print: Print): Share {
  const member = print.members.findIndex(({ job }) => job === print.job);
  return member < 0 ? print : shareAt(print, member);
}

const platesNeeded = (parts: number, partsPerPlate: number) => Math.ceil(Math.max(0, parts) / partsPerPlate);

/** The good parts that count towards the print's job. */
export const jobPartsOn = (print: Print) => (print.substitute ? 0 : goodPartsOn(ownShare(print)));
export const jobRejectsOn = (print: Print) => rejectedOn(ownShare(print));
const runningPartsOn = (print: Print) =>
  print.outcome === 'running' && !print.substitute ? ownShare(print).parts : 0;

/** Good parts, plus those on the printers now. */
const startedParts = (prints: readonly Print[]) => sumBy(prints, jobPartsOn) + sumBy(prints, runningPartsOn);
const startedPlates = (prints: readonly Print[]) =>
  prints.filter(({ outcome }) => outcome === 'running' || outcome === 'done').length;

/** The good parts that the job's plates will give if no more are rejected. */
export const expectedParts = (job: JobView, prints: readonly Print[]) =>
  startedParts(prints) + (job.copies - startedPlates(prints)) * job.partsPerPlate;

/**
 * The number of plates that the job needs in all. For 10 parts at 4 a plate that is 3, and 4 if 3 parts of the first
 * plate are rejected.
 */
export function requiredCopies(amount: Amount, prints: readonly Print[]): number {
  const { copies, parts, partsPerPlate, coveredParts = 0 } = amount;
  if (parts === null) return copies;
  const plates =
    startedPlates(prints) + platesNeeded(parts - coveredParts - startedParts(prints), partsPerPlate);
  return Math.max(plates, Math.min(1, coveredParts));
}

/**
 * Works out the plates for a command. If it gives both plates and parts, they must agree.
 * @param base supplies what the command leaves out
 */
export function resolveCopies(
  given: Partial<Amount>,
  base: Amount = { copies: 1, parts: null, partsPerPlate: 1 },
  prints: readonly Print[] = [],
): number | Refusal {
  const { parts = base.parts, partsPerPlate = base.partsPerPlate } = given;
  const copies = requiredCopies(
    { ...base, copies: given.copies ?? base.copies, parts, partsPerPlate },
    prints,
  );
  if (!Copies.safeParse(copies).success) return { code: 'tooManyPlates', params: { copies } };
  return (given.copies ?? copies) === copies ? copies : { code: 'partsConflict', params: { copies } };
}

/**
 * Returns the job with the part counts, plates and status that follow from all its prints.
 * @param at when the job ends, if this completes it
 */
export function countParts(job: JobView, prints: readonly Print[], at: number): JobView {
  const counted = {
    ...job,
    // A job that no longer wants any parts goes back to counting plates.
    parts: job.parts === 0 ? null : job.parts,
    goodParts: sumBy(prints, jobPartsOn),
    runningParts: sumBy(prints, runningPartsOn),
    rejectedParts: sumBy(prints, jobRejectsOn),
  };
  if (job.status === 'Cancelled') return counted;
  const copies = Math.min(MAX_COPIES, requiredCopies(job, prints));
  return staysOpen(job) || job.running + waitingCopies({ ...counted, copies }) > 0
    ? { ...counted, copies, status: job.running > 0 ? 'Running' : 'Queued', completedAt: null }
    : { ...counted, copies, status: 'Done', held: false, completedAt: job.completedAt ?? at };
}

/** The outcome of a print that ran to the end. */
export const finishedOutcome = (print: Pick<Print, 'parts' | 'rejects'>) =>
  rejectedOn(print) < print.parts ? 'done' : 'failed';
