/** The module of each slicer. */
import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { canUse, slicerOf, type SlicerName } from '#shared/domain/files/profiles.ts';
import { chosenPath } from '../../platform/installed-slicers.ts';
import { BAMBU_STUDIO } from './bambu/bambu-studio.ts';
import { ORCA_SLICER } from './bambu/orca-slicer.ts';
import type { Workspace } from './claims.ts';
import { locate } from './program.ts';
import { PRUSA_SLICER } from './prusa/prusa-slicer.ts';
import type { Session, Slicer, SliceRequest } from './slicer.ts';

export const SLICERS: Record<SlicerName, Slicer> = {
  PrusaSlicer: PRUSA_SLICER,
  OrcaSlicer: ORCA_SLICER,
  BambuStudio: BAMBU_STUDIO,
};

/**
 * Returns the newest copy of a slicer that can be used, or else any that answers, or null.
 * @param chosen the paths of any slicers that a person has named
 */
export async function locateSlicer(name: SlicerName, chosen: readonly string[], signal: AbortSignal) {
  const found = await locate(SLICERS[name].search, chosenPath(name, chosen), signal);
  return found.find(({ version }) => canUse(name, version, null)) ?? found[0] ?? null;
}

/** Loads a profile into the program that made it. */
export async function openProfile(
  workspace: Workspace,
  request: Omit<SliceRequest, 'profilePath'>,
): Promise<Session> {
  const { library, cwd, signal } = workspace;
  const { profile } = request;
  const profilePath = join(cwd, `profile.${profile.format}`);
  await pipeline((await library.openContent(profile.id)).stream, createWriteStream(profilePath), { signal });
  return SLICERS[slicerOf(profile)].open(workspace, { ...request, profilePath });
}
