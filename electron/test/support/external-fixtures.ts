/** Files that other projects made. Their licences keep them out of the repository, so a clone may not have them. */
import { existsSync, readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import type { TestOptions } from 'vitest';

const FOLDER = '../shared/fixtures';

export const externalFixture = (...path: string[]): string =>
  resolve(import.meta.dirname, '../../..', FOLDER, ...path);

/** The names of the files in a folder, or none if the folder is missing. */
export const listExternalFixtures = (folder: string): string[] =>
  existsSync(externalFixture(folder)) ? readdirSync(externalFixture(folder)) : [];

/** Options for a test or suite that reads `folder`. Without it, they are skipped, and the summary says why. */
export const needsExternalFixtures = (folder: string): Pick<TestOptions, 'skip' | 'meta'> =>
  existsSync(externalFixture(folder))
    ? {}
    : { skip: true, meta: { skipReason: `they read other projects' files, which are not in ${FOLDER}/` } };

declare module 'vitest' {
  interface TaskMeta {
    skipReason?: string;
  }
}
