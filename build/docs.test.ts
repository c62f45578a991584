/** Keeps the documentation in step with the files that it names. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';

const PAGES = [
  ...readdirSync('.'),
  ...readdirSync('docs', { recursive: true, encoding: 'utf8' }).map((name) => join('docs', name)),
].filter((path) => path.endsWith('.md'));
const ARCHITECTURE = readFileSync('docs/development/architecture.md', 'utf8');

const foldersIn = (parent: string) =>
  readdirSync(parent, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !/^test(ing)?$/.test(entry.name))
    .map(({ name }) => `${parent}${name}/`);

const captures = (text: string, pattern: RegExp) => Array.from(text.matchAll(pattern), (match) => match[1]!);

it('describes every folder on the architecture page', () => {
  const folders = ['electron/', ...foldersIn('electron/'), 'renderer/', 'shared/', 'build/'].flatMap(
    foldersIn,
  );
  expect(folders.filter((folder) => !ARCHITECTURE.includes(`\`${folder}\``))).toEqual([]);
});

it('names only paths that exist on the architecture page', () => {
  const paths = captures(ARCHITECTURE, /`((?:electron|renderer|shared|build)\/[\w./-]*)`/g);
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
});

it('links only to files that exist', () => {
  const targets = PAGES.flatMap((page) =>
    captures(readFileSync(page, 'utf8'), /\]\(([\w./-]+)[#)]/g).map((link) => join(dirname(page), link)),
  );
  expect(targets.filter((path) => !existsSync(path))).toEqual([]);
});
