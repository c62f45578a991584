import type { CommandInput } from '#shared/domain/commands.ts';

/** Output of the weigh form, in milligrams. `emptyReelMg` is set if the form asked for it. */
type Weighing = Readonly<{
  note: string;
  remainingMg?: number;
  grossMg?: number;
  emptyReelMg?: number;
}>;

/** Builds the weigh command. A new reel weight is saved atomically with it. */
export function buildWeighCommand(id: string, { emptyReelMg, ...weight }: Weighing): CommandInput {
  const weigh = { type: 'spool.weigh', id, ...weight } as const;
  if (emptyReelMg === undefined) return weigh;
  return { type: 'batch', commands: [{ type: 'spool.edit', id, emptyReelMg }, weigh] };
}
