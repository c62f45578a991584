/** Checks that user-facing text comes from the catalogue and is not hard-coded. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import ts from 'typescript';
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
  const found: string[] = [];
  const visit = (node: ts.Node) => {
    if (ts.isNewExpression(node) && ERROR_CLASSES.test(node.expression.getText())) return;
    if (ts.isCallExpression(node) && LOGGED.test(node.expression.getText())) return;
    if ((ts.isJsxAttribute(node) || ts.isVariableDeclaration(node)) && CSS_VALUES.test(node.name.getText()))
      return;
    const candidate = textOf(node);
    if (candidate !== null && isSentence(candidate)) found.push(`${path}: ${candidate}`);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true));
  return found;
}

const isSentence = (text: string) =>
  SENTENCE.test(text) &&
  !SCHEMA_MESSAGE.test(text) &&
  !NOT_PROSE.has(text) &&
  !text.includes('{ color-scheme');

function textOf(node: ts.Node): string | null {
  if (ts.isStringLiteral(node) || ts.isNoSubstitutionTemplateLiteral(node) || ts.isJsxText(node))
    return node.text;
  if (!ts.isTemplateExpression(node)) return null;
  return [node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)].join('…');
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
    const visit = (node: ts.Node) => {
      const candidate =
        ts.isNewExpression(node) && errorClasses.has(node.expression.getText())
          ? node.arguments?.[0]
          : ts.isPropertyAssignment(node) && MESSAGE_PROPERTIES.has(node.name.getText())
            ? node.initializer
            : undefined;
      const text = candidate === undefined ? null : textOf(candidate);
      if (text !== null && SENTENCE.test(text) && !INVARIANTS.includes(text))
        violations.push(`${path}: ${text}`);
      ts.forEachChild(node, visit);
    };
    visit(ts.createSourceFile(path, sources[n] ?? '', ts.ScriptTarget.Latest, true));
    return violations;
  });
  expect(found).toEqual([]);
});
