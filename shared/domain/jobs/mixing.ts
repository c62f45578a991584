/** Which jobs can share a plate. */
import { weakMemo } from '../../lib/weak-memo.ts';
import { wantedKey } from './suitability.ts';
import { awaitsApproval, type Job } from './schema.ts';

/** Equal for jobs that one load of filament serves. */
export const filamentKey = ({ materials }: Pick<Job, 'materials'>): string =>
  JSON.stringify(
    materials
      .toSorted((a, b) => (a.position ?? a.tool) - (b.position ?? b.tool))
      .map((entry) => [wantedKey({ ...entry, otherColours: [] }), entry.spool]),
  );

const requirementsOf = weakMemo((job: Job): string => {
  const { priority, submittedBy, printer, plate, tags, materials } = job;
  const shades = materials.map(({ otherColours }) => otherColours);
  return JSON.stringify([priority, submittedBy, printer, plate, tags, shades, filamentKey(job)]);
});

/** Whether two jobs ask the same of filament and printer, are equally urgent, and may see each other's parts. */
export const asksTheSame = (a: Job, b: Job): boolean => requirementsOf(a) === requirementsOf(b);

/** No plate starts with the parts of such a job on it. */
export const mustWait = (job: Job): boolean => job.held || awaitsApproval(job);
