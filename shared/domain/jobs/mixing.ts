/** Which jobs can share a plate. */
import { weakMemo } from '../../lib/weak-memo.ts';
import { wantedKey } from './suitability.ts';
import { awaitsApproval, type Job } from './schema.ts';

/** A key that is equal for jobs that can be printed from the same spools. */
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

/**
 * Whether two jobs have the same filament, printer requirements and priority. They must also have the same
 * sender, since a sender may see the other parts on the plate.
 */
export const canSharePlate = (a: Job, b: Job): boolean => requirementsOf(a) === requirementsOf(b);

/** Whether the job is on hold or awaits approval. No plate with its parts on it may start. */
export const isHeldOrPending = (job: Job): boolean => job.held || awaitsApproval(job);
