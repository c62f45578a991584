import { readdirSync } from 'node:fs';
import { sep } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { PINNED_SHARDS, type Stage, TIERS } from '../../config/test-tiers.ts';
import { shardOfCommit, SHARDS, shardStages, type SuiteFiles } from './rotation.ts';
import { listSuiteFiles } from './suite-files.ts';

const TEST_FILES = ['electron', 'renderer', 'shared', 'build']
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path}`),
  )
  .map((path) => path.replaceAll(sep, '/'))
  .filter((path) => /\.test\.tsx?$/.test(path));

let suites: SuiteFiles;
beforeAll(async () => {
  suites = await listSuiteFiles();
});

const filesOfSuite = (suite: string) =>
  (suite === 'unit*' ? ['unit', 'unit-isolated'] : [suite]).flatMap((name) => suites.get(name) ?? []);
const filesOf = (stages: readonly Stage[]) =>
  stages.flatMap(({ suite, files }) => files ?? filesOfSuite(suite));

/** What `.ci/run` runs for every commit. */
const fixedFiles = () => filesOf([...TIERS.quick, ...TIERS.real, ...TIERS.ci, { suite: 'mutants' }]);
const rotatingFiles = (commitCount: number, from = suites) =>
  filesOf(shardStages(shardOfCommit(commitCount), from));

it.each([1, 7, 1_234])('runs every test file within five commits from number %i', (first) => {
  const rotating = Array.from({ length: 5 }, (_, n) => rotatingFiles(first + n)).flat();
  expect([...new Set([...fixedFiles(), ...rotating])].sort()).toEqual(TEST_FILES.toSorted());
});

it('gives each remaining file one turn', () => {
  const rotating = Array.from({ length: SHARDS }, (_, count) => rotatingFiles(count)).flat();
  const fixed = new Set(fixedFiles());
  expect(rotating.sort()).toEqual(TEST_FILES.filter((file) => !fixed.has(file)).sort());
});

it('runs recovery, rollback and the security tests for every commit', () => {
  const required = TEST_FILES.filter((file) =>
    /\/((recovery|rollback)\.system|security-\w+\.desktop)\./.test(file),
  );
  expect(required.length).toBeGreaterThanOrEqual(6);
  expect(fixedFiles()).toEqual(expect.arrayContaining(required));
});

it('keeps each file in its shard when another is added', () => {
  const added = 'a.system.test.ts';
  const more = new Map(suites).set('system', [added, ...filesOfSuite('system')]);
  expect(rotatingFiles(1, more).filter((file) => file !== added)).toEqual(rotatingFiles(1));
});

it('lists each file under a suite that has it', () => {
  for (const { suite, files } of TIERS.ci) expect(filesOfSuite(suite)).toEqual(expect.arrayContaining(files));
});

it('pins only files that exist', () => {
  expect(TEST_FILES).toEqual(expect.arrayContaining(Object.keys(PINNED_SHARDS)));
});
