import { readdirSync } from 'node:fs';
import { sep } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { PINNED_SHARDS, type Stage, TIERS } from '../../config/test-tiers.ts';
import { shardOfCommit, SHARDS, type SuiteFiles, shardStages } from './rotation.ts';
import { listSuiteFiles } from './suite-files.ts';

let suites: SuiteFiles;
beforeAll(async () => {
  suites = await listSuiteFiles();
});

/** The files of `stages`, as `SUITE:FILE`. */
const runsOf = (stages: readonly Stage[]) =>
  stages.flatMap(({ suite, files }) =>
    [...suites]
      .filter(([name]) => name === suite || (suite === 'unit*' && name.startsWith('unit')))
      .flatMap(([name, all]) => (files ?? all).map((file) => `${name}:${file}`)),
  );
const everyRun = () => runsOf([...suites.keys()].map((suite) => ({ suite })));
/** What `.ci/run` runs for a commit. */
const runsOfCommit = (count: number, files = suites) =>
  runsOf([
    ...TIERS.quick,
    ...TIERS.real,
    { suite: 'mutants' },
    ...TIERS.ci,
    ...shardStages(shardOfCommit(count), files),
  ]);

it('has every test file in a suite', () => {
  const inSuites = new Set([...suites.values()].flat());
  const files = ['electron', 'renderer', 'shared', 'build']
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path}`),
    )
    .map((path) => path.replaceAll(sep, '/'))
    .filter((path) => /\.test\.tsx?$/.test(path));
  expect(files.length).toBeGreaterThan(0);
  expect(files.filter((file) => !inSuites.has(file))).toEqual([]);
});

it.each([1, 7, 1_234])('runs every file of every suite within five commits from number %i', (first) => {
  const ran = new Set(Array.from({ length: 5 }, (_, n) => runsOfCommit(first + n)).flat());
  expect(everyRun().filter((run) => !ran.has(run))).toEqual([]);
});

it('runs no file twice for one commit', () => {
  for (let count = 0; count < SHARDS; count++) {
    const runs = runsOfCommit(count);
    expect(new Set(runs).size).toBe(runs.length);
  }
});

it('runs recovery, rollback and the security tests for every commit', () => {
  const required = everyRun().filter((run) =>
    /\/(recovery\.system|rollback\.system|security-\w+\.desktop)\./.test(run),
  );
  expect(required.length).toBeGreaterThanOrEqual(6);
  for (let count = 0; count < SHARDS; count++)
    expect(runsOfCommit(count)).toEqual(expect.arrayContaining(required));
});

it('keeps each file in its shard when another is added', () => {
  const more = new Map(suites).set('system', ['a.system.test.ts', ...suites.get('system')!]);
  const others = runsOfCommit(1, more).filter((run) => run !== 'system:a.system.test.ts');
  expect(others).toEqual(runsOfCommit(1));
});

it('lists and pins only files that exist', () => {
  const known = new Set(everyRun());
  const named = [...runsOf(TIERS.ci), ...Object.keys(PINNED_SHARDS)];
  expect(named.filter((run) => !known.has(run))).toEqual([]);
});
