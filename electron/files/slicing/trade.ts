/** What PrusaSlicer does for the shop. */
import { isModel } from '#shared/domain/files/schema.ts';
import { meshOf } from '#shared/domain/slicing/models.ts';
import { canUse, keyOf, type Task, tasksOf } from '#shared/domain/slicing/tasks.ts';
import type { Trade } from './claims.ts';
import { locateSlicer } from './program.ts';
import { carryOut } from './slice.ts';

export const SLICING: Trade<Task> = {
  table: 'slicers',
  reads: ['files', 'parts', 'slicings', 'orders', 'jobs', 'products', 'printers'],
  isNeeded: ({ files }) => files.values().some((file) => isModel(file) || file.profile !== null),
  locate: locateSlicer,
  tasksOf,
  keyOf,
  detailsOf: ({ copies, area, members = [] }) => [
    copies,
    area,
    members.map(({ part, quantity }) => [part.id, part.model, quantity]),
  ],
  canDo: (version, { profile }) => canUse(version, profile),
  carryOut: (claimed, shop) => carryOut({ ...claimed, meshOf: (part) => meshOf(shop, part) }),
};
