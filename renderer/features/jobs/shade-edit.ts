import type { SingleInput } from '#shared/domain/commands.ts';
import type { Job } from '#shared/domain/model.ts';

export type ShadeOffer = Readonly<{ colour: string | null; shade: string }>;

/** Has a job print one of its colours in the shade that the shop keeps. Its other colours stay required. */
export const shadeEdit = ({ id, materials }: Job, { colour, shade }: ShadeOffer): SingleInput => ({
  type: 'job.edit',
  id,
  materials: materials.map((entry) => (entry.colour === colour ? { ...entry, colour: shade } : entry)),
});
