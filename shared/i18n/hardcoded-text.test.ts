/** Checks that user-facing text comes from the catalogue and is not hard-coded. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { type ESTree, parseSync, Visitor } from 'vite';
import { expect, it } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');
/** The launcher prints to a terminal, in English. */
const LAUNCHER = 'electron/desktop/launch/';
const DIRECTORIES = ['renderer', 'electron/desktop', 'shared/contract', 'shared/transfer'];
/** Text for support staff or API clients, which is always English. */
const ENGLISH_ONLY = new Set([
  'electron/desktop/diagnostics.ts',
  'shared/contract/controls.ts',
  'shared/contract/imports.ts',
  'shared/contract/requests.ts',
  'shared/contract/stores.ts',
  'shared/contract/detector.ts',
]);
/** Lists of the CSV headers that other programs use. */
const HEADER_LISTS = new Set([
  'shared/transfer/orders/layouts.ts',
  'shared/transfer/sheets/headers.ts',
  'shared/transfer/spoolman-table.ts',
]);
/** A CSV header alias and a shell command. */
const NOT_PROSE = new Set(['price per spool', 'sudo printraft join --always-on']);
/** Log lines, internal errors and API descriptions never reach the UI. */
const LOGGED = /(^|[.#])(log(ger)?\.\w+|\w*[vV]iolation|breach|fault|meta)$/;
const ERROR_CLASSES = /(Error|Failure)$/;
/** Schema messages, which `schema-issues.ts` and the forms translate for the UI. */
const SCHEMA_MESSAGE = /^must /;

/** The attributes and constants that hold class names or a CSS grid template. */
const CSS_VALUES = /^(className|STACKED_GRID)$/;

/** Three consecutive words, which do not occur in other CSS or in keys. */
const SENTENCE = /(^|[^\w-])[A-Za-z][a-z]+ [a-z]{2,} [a-z]{2,}/;

function sourcesOf(directory: string): readonly string[] {
  return readdirSync(join(ROOT, directory), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.tsx?$/.test(entry.name) && !/\.test\.tsx?$/.test(entry.name))
    .map((entry) => relative(ROOT, join(entry.parentPath, entry.name)).replaceAll('\\', '/'))
    .filter((path) => !/\/test(ing)?\//.test(path) && !ENGLISH_ONLY.has(path) && !HEADER_LISTS.has(path));
}

/** Returns a module's literals that look like user-facing sentences. */
function sentencesIn(path: string): readonly string[] {
  const text = readFileSync(join(ROOT, path), 'utf8');
  // Parsing is slow, so skip files that cannot match.
  if (!SENTENCE.test(text)) return [];
  const exempt: ESTree.Span[] = [];
  const found: string[] = [];
  const exemptIf = (pattern: RegExp, name: ESTree.Span, node: ESTree.Span) => {
    if (pattern.test(text.slice(name.start, name.end))) exempt.push(node);
  };
  const check = (node: ESTree.Node) => {
    const candidate = textOf(node);
    if (candidate === null || !isSentence(candidate)) return;
    if (!exempt.some(({ start, end }) => start <= node.start && node.end <= end))
      found.push(`${path}: ${candidate}`);
  };
  new Visitor({
    NewExpression: (node) => exemptIf(ERROR_CLASSES, node.callee, node),
    CallExpression: (node) => exemptIf(LOGGED, node.callee, node),
    JSXAttribute: (node) => exemptIf(CSS_VALUES, node.name, node),
    VariableDeclarator: (node) => exemptIf(CSS_VALUES, node.id, node),
    Literal: check,
    JSXText: check,
    TemplateLiteral: check,
  }).visit(parseSync(path, text).program);
  return found;
}

const isSentence = (text: string) =>
  SENTENCE.test(text) &&
  !SCHEMA_MESSAGE.test(text) &&
  !NOT_PROSE.has(text) &&
  !text.includes('{ color-scheme');

function textOf(node: ESTree.Node): string | null {
  if (node.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.cooked).join('…');
  if (node.type !== 'Literal' && node.type !== 'JSXText') return null;
  return typeof node.value === 'string' ? node.value : null;
}

it.each(DIRECTORIES)('has no hard-coded sentences in %s', (directory) => {
  const paths = sourcesOf(directory).filter((path) => !path.startsWith(LAUNCHER));
  expect(paths.length).toBeGreaterThan(10);
  expect(paths.flatMap(sentencesIn)).toEqual([]);
});

/** Internal errors and log-only messages, which need no translation. */
const INVARIANTS = [
  'A snapshot record contains a line break.',
  'The log ends at …: cannot append at ….',
  'The entries to append from … are not contiguous.',
  'The transport has already been stopped.',
  // Logged by both ends of a peer connection.
  'its records are a copy, and the original is running',
  'An authority of generation … must directly follow its parent.',
  'Could not create a certificate.',
  'Could not create a certificate: invalid private key.',
  // Sent with a code, which the UI translates instead.
  'An internal error occurred on the workstation.',
  'Its metadata is too large.',
  'It has too many plates.',
];

/** Properties that carry user-facing text in errors and responses. */
const MESSAGE_PROPERTIES = new Set(['message', 'reason', 'detail']);

it('has no hard-coded user-facing errors or refusals in the main process', () => {
  const paths = sourcesOf('electron').filter(
    (path) => !/^electron\/(cli\/(?!demo)|desktop\/(?!launch)|cluster\/raft\/|http\/v2\/)/.test(path),
  );
  const sources = paths.map((path) => readFileSync(join(ROOT, path), 'utf8'));
  const errorClasses = new Set(['SystemError']);
  // Collect subclasses transitively across all files.
  for (let before = 0; before < errorClasses.size;) {
    before = errorClasses.size;
    for (const source of sources)
      for (const [, name = '', parent = ''] of source.matchAll(/class (\w+) extends (\w+)/g))
        if (errorClasses.has(parent)) errorClasses.add(name);
  }
  expect(errorClasses.size).toBeGreaterThan(10);
  const found = paths.flatMap((path, n) => {
    const violations: string[] = [];
    const check = (candidate: ESTree.Node | undefined) => {
      const text = candidate === undefined ? null : textOf(candidate);
      if (text !== null && SENTENCE.test(text) && !INVARIANTS.includes(text))
        violations.push(`${path}: ${text}`);
    };
    new Visitor({
      NewExpression({ callee, arguments: [message] }) {
        if (callee.type === 'Identifier' && errorClasses.has(callee.name)) check(message);
      },
      Property({ key, value }) {
        if (key.type === 'Identifier' && MESSAGE_PROPERTIES.has(key.name)) check(value);
      },
    }).visit(parseSync(path, sources[n] ?? '').program);
    return violations;
  });
  expect(found).toEqual([]);
});
