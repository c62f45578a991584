/**
 * The commands with which a workstation reports its slicers and OpenSCAD. Their paths never enter the log.
 */
import { z } from 'zod';
import { Holder } from '../files/handlers.ts';
import { SLICER_NAMES } from '../files/schema.ts';
import { accept, command } from '../handler.ts';
import { hasWorked, replaceProfiles } from '../parts/profiles.ts';
import { requiredLine } from '../text.ts';
import { STALE } from './handlers.ts';
import { InstalledSlicer, ProfileTest } from './schema.ts';

export const reportRenderer = command(
  { permission: null },
  z.object({ id: Holder, version: requiredLine(40).nullable() }),
  (draft, { id, version }) => {
    if (version !== null) draft.put('renderers', { id, version });
    else if (draft.get('renderers', id)) draft.remove('renderers', id);
    return accept(id);
  },
);

export const reportSlicers = command(
  { permission: null },
  z.object({ id: Holder, programs: z.array(InstalledSlicer).max(SLICER_NAMES.length) }),
  (draft, { id, programs }) => {
    const known = draft.get('slicers', id);
    if (programs.length > 0) draft.put('slicers', { id, programs, tests: known?.tests ?? [] });
    else if (known) draft.remove('slicers', id);
    return accept(id);
  },
);

/**
 * Records the result of slicing the test part. A profile that passes for the first time replaces the earlier profile
 * for its setup.
 */
export const reportTest = command({ permission: null }, ProfileTest.extend({ id: Holder }), (draft, body) => {
  const { id, profile, build, version, problem } = body;
  const slicers = draft.get('slicers', id);
  const file = draft.get('files', profile);
  if (slicers === undefined || !file?.profile) return STALE;
  draft.event = 'unlogged';
  const isFirst = problem === null && !hasWorked(draft, file);
  const others = slicers.tests.filter(
    (test) => test.profile !== profile && draft.get('files', test.profile)?.profile,
  );
  draft.put('slicers', { ...slicers, tests: [...others, { profile, build, version, problem }] });
  if (isFirst) replaceProfiles(draft, file);
  return accept(id);
});
