/** The migration of the files beside the records, from the last released format to today's. */
import type { SideFiles } from './types.ts';

/**
 * Returns today's form of the last release's files, including `shop.json` apart from its format. A file may hold anything,
 * so leave alone what does not have the expected form.
 */
export const migrateFiles = (files: SideFiles): SideFiles => files;
