import { createVitest } from 'vitest/node';

export const VITEST_CONFIG = 'build/config/vitest.ts';

/** Returns each suite's test files, as absolute paths. The isolated unit tests count as part of `unit`. */
export async function listSuiteFiles(): Promise<ReadonlyMap<string, readonly string[]>> {
  const vitest = await createVitest({ config: VITEST_CONFIG, watch: false });
  const suites = new Map<string, string[]>();
  for (const project of vitest.projects) {
    const { testFiles } = await project.globTestFiles();
    suites.getOrInsert(project.name.replace('-isolated', ''), []).push(...testFiles);
  }
  await vitest.close();
  return suites;
}
