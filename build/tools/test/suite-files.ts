import { relative, sep } from 'node:path';
import { createVitest } from 'vitest/node';
import type { SuiteFiles } from './rotation.ts';

export const VITEST_CONFIG = 'build/config/vitest.ts';

/** Returns each suite's test files, sorted, as paths from the project's root with forward slashes. */
export async function listSuiteFiles(): Promise<SuiteFiles> {
  const vitest = await createVitest({ config: VITEST_CONFIG, watch: false });
  const suites = new Map<string, string[]>();
  for (const project of vitest.projects) {
    const { testFiles } = await project.globTestFiles();
    const paths = testFiles.map((file) => relative(vitest.config.root, file).replaceAll(sep, '/'));
    suites.set(project.name, paths.sort());
  }
  await vitest.close();
  return suites;
}
