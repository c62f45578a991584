/** Keeps the documentation in step with the files that it names. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';

const PAGES = globSync(['*.md', 'docs/**/*.md', '{build,electron,renderer,shared}/**/*.md']);

const read = (path: string) => readFileSync(path, 'utf8');
const captures = (text: string, pattern: RegExp) => Array.from(text.matchAll(pattern), (match) => match[1]!);

/** A page without its code blocks, in which a `#` starts a comment and a path may be an example. */
const proseOf = (page: string) => read(page).replace(/^ *```.*?^ *```/gms, '');

/** The anchors that GitHub gives to a page's headings. */
const anchorsOf = (page: string) =>
  captures(proseOf(page), /^#+ (.+)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

/** Whether `file`, `file#anchor` or `#anchor` leads somewhere from `page`. */
function resolves(link: string, page: string): boolean {
  const [file, anchor] = link.split('#');
  const target = file ? join(dirname(page), file) : page;
  return existsSync(target) && (anchor === undefined || anchorsOf(target).includes(anchor));
}

it('links only to files and headings that exist', () => {
  const broken = PAGES.flatMap((page) =>
    captures(proseOf(page), /\]\(([\w./#-]+)\)/g)
      .filter((link) => !resolves(link, page))
      .map((link) => `${page}: ${link}`),
  );
  expect(broken).toEqual([]);
});

it('names only paths that exist', () => {
  const missing = PAGES.flatMap((page) =>
    captures(proseOf(page), /`((?:\.ci|\.github|build|docs|electron|renderer|shared)\/[\w./-]*)`/g)
      .filter((path) => !existsSync(path))
      .map((path) => `${page}: ${path}`),
  );
  expect(missing).toEqual([]);
});

it('names no commit in the pages for users', () => {
  const commits = globSync(['README.md', 'CHANGELOG.md', 'docs/guide/*.md']).flatMap((page) =>
    captures(proseOf(page), /\b((?=\d*[a-f])(?=[a-f]*\d)[\da-f]{7,40})\b/g).map((hash) => `${page}: ${hash}`),
  );
  expect(commits).toEqual([]);
});
