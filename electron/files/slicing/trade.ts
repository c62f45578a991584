/** What the slicers do for the shop. */
import { isSameValue } from '#shared/domain/canonical.ts';
import { slicerOf, type SlicerName } from '#shared/domain/files/profiles.ts';
import { isModel } from '#shared/domain/files/schema.ts';
import { meshOf } from '#shared/domain/slicing/models.ts';
import { keyOf, profilesOf, type Task, tasksOf } from '#shared/domain/slicing/tasks.ts';
import { canSlice, slicerReadiness } from '#shared/domain/slicing/workstations.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { slicerAt } from '../../platform/installed-slicers.ts';
import type { Trade } from './claims.ts';
import { sliceError } from './program.ts';
import { carryOut } from './slice.ts';
import { locateSlicer } from './slicers.ts';
import { sliceTestPart } from './test-part.ts';

export const SLICING: Trade<Task, SlicerName> = {
  reads: ['files', 'parts', 'slicings', 'orders', 'jobs', 'products', 'printers'],
  neededPrograms: (shop, chosen) =>
    distinct([
      ...(shop.files.values().some(isModel) ? [slicerOf(null)] : []),
      ...profilesOf(shop).map(slicerOf),
      ...chosen.map(slicerAt),
    ]).sort(),
  locate: locateSlicer,
  report(shop, id, found) {
    const programs = [...found].map(([name, { version, build }]) => ({ name, version, build }));
    const isKnown = isSameValue(shop.slicers.get(id)?.programs ?? [], programs);
    return isKnown ? null : { type: 'slicer.report', id, programs };
  },
  tasksOf,
  keyOf,
  detailsOf: ({ copies, area, members = [] }) => [
    copies,
    area,
    members.map(({ part, quantity }) => [part.id, part.model, quantity]),
  ],
  programOf: ({ profile }) => slicerOf(profile),
  canDo: (shop, self, { profile }) => canSlice(shop.slicers.get(self), profile),
  testsOf: (shop, id) =>
    profilesOf(shop)
      .filter((profile) => slicerReadiness(shop.slicers.get(id), profile).code === 'untested')
      .map((profile) => ({
        program: slicerOf(profile),
        run: (workspace) => sliceTestPart(workspace, profile),
        report: (outcome) => ({ type: 'slicer.test', id, profile: profile.id, ...outcome }),
      })),
  async carryOut(claimed, shop) {
    const readiness = slicerReadiness(shop.slicers.get(claimed.claim.holder), claimed.task.profile);
    if (readiness.code !== 'ready') throw sliceError('unavailable');
    return carryOut({ ...claimed, version: readiness.version, meshOf: (part) => meshOf(shop, part) });
  },
};
