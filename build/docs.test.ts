/** Keeps the documentation in step with the files that it names. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';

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

describe('the layers of the domain', () => {
  const section = ARCHITECTURE.split('\n### ').find((text) => text.startsWith('Inside `shared/domain/`'))!;
  const rules = readFileSync('.dependency-cruiser.cjs', 'utf8');

  /** The value of a constant in the layer rules, which can export nothing but the rules themselves. */
  const declared = (name: string): unknown =>
    runInNewContext(`(${captures(rules, new RegExp(`const ${name} = ([^;]+);`, 'g'))[0]})`);
  const filesIn = (line: string) => captures(line, /`([\w/-]+)\.ts`/g);

  it('are in the same order on the architecture page', () => {
    const rows = captures(section, /^\| (`\w+\/`.*?) \|/gm).map((cell) => captures(cell, /`(\w+)\/`/g));
    expect(rows).toEqual(declared('DOMAIN_ROWS'));
  });

  it('have the same composition on the architecture page', () => {
    const composition = captures(section, /\*\*The composition\*\*(.*)/g).flatMap(filesIn);
    expect(composition).toEqual(declared('DOMAIN_COMPOSITION'));
  });

  it('have no function with statements in a schema file, where every feature could call it', () => {
    const schemas = readdirSync('shared/domain', { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('schema.ts'))
      .map((name) => join('shared/domain', name));
    const statements = /^(export )?(function|class)\b|=> \{$/m;
    expect(schemas.filter((path) => statements.test(readFileSync(path, 'utf8')))).toEqual([]);
  });
});

it('links only to files that exist', () => {
  const targets = PAGES.flatMap((page) =>
    captures(readFileSync(page, 'utf8'), /\]\(([\w./-]+)[#)]/g).map((link) => join(dirname(page), link)),
  );
  expect(targets.filter((path) => !existsSync(path))).toEqual([]);
});
