/** Checks that user-facing text comes from the catalogue and is not hard-coded. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');
const ROOMS = ['renderer', 'electron/desktop', 'shared/contract', 'shared/transfer'];
/** Text for support staff or API clients, which is always English. */
const ENGLISH_ON_PURPOSE = new Set(['electron/desktop/diagnosis.ts', 'shared/contract/imports.ts']);
/** A CSV header alias. */
const NAMES = new Set(['price per spool']);
/** Log lines, internal errors and API descriptions never reach the UI. */
const LOGGED = /(^|[.#])(log|breach|fault|meta)$/;
const FAULTS = /(Error|Failure)$/;
/** Schema messages, which `schema-issues.ts` and the forms translate for the UI. */
const COMPLAINT = /^must /;

/** Three consecutive words, which do not occur in CSS or keys. */
const SENTENCE = /(^|[^\w-])[A-Za-z][a-z]+ [a-z]{2,} [a-z]{2,}/;

function sourcesOf(directory: string): readonly string[] {
  return readdirSync(join(ROOT, directory), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.tsx?$/.test(entry.name) && !/\.test\.tsx?$/.test(entry.name))
    .map((entry) => relative(ROOT, join(entry.parentPath, entry.name)).replaceAll('\\', '/'))
    .filter((path) => !path.includes('/testing/') && !ENGLISH_ON_PURPOSE.has(path));
}

/** Returns a module's literals that look like user-facing sentences. */
function saidIn(path: string): readonly string[] {
  const text = readFileSync(join(ROOT, path), 'utf8');
  // Parsing is slow, so skip files that cannot match.
  if (!SENTENCE.test(text)) return [];
  const found: string[] = [];
  const visit = (node: ts.Node) => {
    if (ts.isNewExpression(node) && FAULTS.test(node.expression.getText())) return;
    if (ts.isCallExpression(node) && LOGGED.test(node.expression.getText())) return;
    if (ts.isJsxAttribute(node) && node.name.getText() === 'className') return;
    const said = textOf(node);
    if (said !== null && isSentence(said)) found.push(`${path}: ${said}`);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true));
  return found;
}

const isSentence = (text: string) =>
  SENTENCE.test(text) && !COMPLAINT.test(text) && !NAMES.has(text) && !text.includes('{ color-scheme');

function textOf(node: ts.Node): string | null {
  if (ts.isStringLiteral(node) || ts.isNoSubstitutionTemplateLiteral(node) || ts.isJsxText(node))
    return node.text;
  if (!ts.isTemplateExpression(node)) return null;
  return [node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)].join('…');
}

it.each(ROOMS)("has no hard-coded sentences in %s", (room) => {
  const paths = sourcesOf(room);
  expect(paths.length).toBeGreaterThan(10);
  expect(paths.flatMap(saidIn)).toEqual([]);
});

/** Internal errors and log-only messages, which need no translation. */
const INVARIANTS = [
  'A snapshot record holds a line break.',
  'The log ends at …: nothing can follow at ….',
  'The entries to append from … on are not in sequence.',
  'The transport has already been stopped.',
  // Logged by both ends of a peer connection.
  'its records are a copy, and the original has run since',
  'An authority of generation … must directly follow its parent.',
  'Could not create a certificate.',
  'Could not create a certificate: invalid private key.',
];

/** Properties that carry user-facing text in errors and responses. */
const ANSWERS = new Set(['sentence', 'why', 'what']);

it("has no hard-coded user-facing errors or refusals in the main process", () => {
  const paths = sourcesOf('electron').filter((path) => !/^electron\/(cli|desktop|raft)\//.test(path));
  const sources = paths.map((path) => readFileSync(join(ROOT, path), 'utf8'));
  const told = new Set(['SystemError']);
  // Collect subclasses transitively across all files.
  for (let before = 0; before < told.size;) {
    before = told.size;
    for (const source of sources)
      for (const [, name = '', parent = ''] of source.matchAll(/class (\w+) extends (\w+)/g))
        if (told.has(parent)) told.add(name);
  }
  expect(told.size).toBeGreaterThan(10);
  const found = paths.flatMap((path, n) => {
    const own: string[] = [];
    const visit = (node: ts.Node) => {
      const said =
        ts.isNewExpression(node) && told.has(node.expression.getText())
          ? node.arguments?.[0]
          : ts.isPropertyAssignment(node) && ANSWERS.has(node.name.getText())
            ? node.initializer
            : undefined;
      const text = said === undefined ? null : textOf(said);
      if (text !== null && SENTENCE.test(text) && !INVARIANTS.includes(text)) own.push(`${path}: ${text}`);
      ts.forEachChild(node, visit);
    };
    visit(ts.createSourceFile(path, sources[n] ?? '', ts.ScriptTarget.Latest, true));
    return own;
  });
  expect(found).toEqual([]);
});
