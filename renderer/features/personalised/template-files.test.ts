import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { templatesInZip } from './template-files.ts';

const pathsIn = (files: Record<string, string>) =>
  templatesInZip(
    zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)]))),
  ).map(({ path }) => path);

it('finds the template among its libraries and the clutter', () => {
  const files = {
    'tag/lib/round.scad': '',
    'tag/Tag.SCAD': 'use <lib/round.scad>',
    '__MACOSX/tag/._Tag.scad': '',
    'a.ttf': '',
  };
  expect(pathsIn(files)).toEqual(['tag/Tag.SCAD']);
});

it('offers each file that no other uses, whatever comments say', () => {
  expect(pathsIn({ 'old/sign.scad': '// use <tag.scad>', 'tag.scad': '' })).toEqual([
    'tag.scad',
    'old/sign.scad',
  ]);
});

it('finds none in a damaged file', () => {
  expect(templatesInZip(strToU8('PK and no more'))).toEqual([]);
});
