import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { runCached } from './code-cache.ts';

let file: string;
const write = (n: number) =>
  writeFileSync(file, `module.exports = require('node:path').basename(__filename) + ${n};`);

beforeEach(() => {
  const directory = mkdtempSync(join(tmpdir(), 'printraft-cache-'));
  file = join(directory, 'part');
  write(1);
  return () => rmSync(directory, { recursive: true });
});

function run(stage = 0): unknown {
  const module = { exports: {} };
  runCached(module, file)(stage);
  return module.exports;
}

it('runs the text that is there, also where one of the same length was compiled before', () => {
  expect([run(), run()]).toEqual(['part1', 'part1']);
  write(2);
  expect(run()).toBe('part2');
});

it.each([
  ['empty', () => Buffer.alloc(0)],
  ['cut short', (bytes: Buffer) => bytes.subarray(0, -9)],
  ['damaged', (bytes: Buffer) => bytes.fill(0xff, 100)],
])('makes anew what is %s', (_, spoil) => {
  run();
  const spoilt = spoil(readFileSync(`${file}.cache`));
  writeFileSync(`${file}.cache`, spoilt);
  expect(run()).toBe('part1');
  expect(readFileSync(`${file}.cache`)).not.toEqual(spoilt);
});

it('keeps anew only what has come to a later stage', () => {
  const isKept = (stage: number) => {
    utimesSync(`${file}.cache`, 0, 0);
    expect(run(stage)).toBe('part1');
    return statSync(`${file}.cache`).mtimeMs > 0;
  };
  run(1);
  expect([1, 0, 2, 1, 2].map(isKept)).toEqual([false, false, true, false, false]);
});

it('does without where nothing can be kept', () => {
  mkdirSync(`${file}.cache`);
  expect(run()).toBe('part1');
});
