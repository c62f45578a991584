/** Reads what OpenSCAD writes, from 2021.01 to 2026.12. Pure. */
import type { SliceProblem } from '#shared/domain/slicing/schema.ts';
import { isFont, literalIn, type ParameterValue } from '#shared/domain/templates/parameters.ts';
import { distinct, distinctBy } from '#shared/lib/arrays.ts';
import { compareNatural } from '#shared/lib/strings.ts';
import { oneLine, SliceError } from '../slicing/program.ts';

export const failure = (code: SliceProblem['code'], detail = '') =>
  new SliceError({ code, detail: oneLine(detail) });

export const versionIn = (output: string): string | null =>
  /^OpenSCAD version (\d{4}(?:\.\d{1,2}){1,2})/m.exec(output)?.[1] ?? null;

const MESSAGE = /^(?:(?:[A-Z]+-)?(ERROR|WARNING): |(?=Current top level object is ))(.*)/gm;
const MISSING_FILE =
  /^Can't (?:(?:open|find) (?:library|include file)|read font with path) '(.*?)'(?:\.|$| in file)/;
/** OpenSCAD only warns, but leaves out a shape or makes the sample. */
const SPOILS_THE_PART = /^Ignoring unknown (?:module|function)|parameter set|values\.json/i;

/**
 * Sorts what OpenSCAD has said into the first thing that spoils the part, and mere warnings. For a failed assertion, that
 * is the template's own message if it has one. A font's file may be missing, since the font may be installed.
 */
export function messagesIn(stderr: string): Readonly<{ problem: SliceProblem | null; warnings: string[] }> {
  const messages = Array.from(stderr.matchAll(MESSAGE), ([, level, text = '']) => ({
    text: oneLine(/^Assertion .* failed: "(.*)" in file /.exec(text)?.[1] ?? text),
    isFatal: level !== 'WARNING' || SPOILS_THE_PART.test(text),
    missing: MISSING_FILE.exec(text)?.[1],
  })).filter(({ text, missing = '' }) => text !== '' && !isFont(missing));
  const first = messages.find(({ isFatal, missing }) => isFatal || missing !== undefined);
  const problem =
    first && (first.missing ? failure('lacksFile', first.missing) : failure('template', first.text));
  return { problem: problem?.problem ?? null, warnings: distinct(messages.map(({ text }) => text)) };
}

/** The files in a rule for `make`, each on a line of its own. */
export const dependenciesIn = (rule: string): string[] =>
  Array.from(rule.matchAll(/^\t(.*?)(?: \\)?$/gm), ([, path = '']) => path.replaceAll('\\ ', ' '));

/** The values that the top-level variables have in a syntax tree. */
export const valuesIn = (ast: string): Map<string, ParameterValue | undefined> =>
  new Map(
    Array.from(ast.matchAll(/^([\w$]+) = ([^\r\n]*);\r?$/gm), ([, name = '', value = '']) => [
      name,
      literalIn(value),
    ]),
  );

/** OpenSCAD prints six digits of a number. */
export const isSameValue = (a: ParameterValue, b: ParameterValue | undefined): boolean =>
  typeof a === 'number' && typeof b === 'number' ? Math.abs(a - b) <= Math.abs(a) * 1e-5 : a === b;

export type Lettering = Readonly<{ text: string; font: string }>;

/**
 * The texts in a CSG tree, or null if one cannot be read, as when it has a line break. Before 2026.12, quotes in a text
 * are not escaped, so only the last font on its line is the real one.
 */
export function letteringIn(csg: string, version: string): Lettering[] | null {
  const isEscaped = compareNatural(version, '2026.12') >= 0;
  const read = (quoted: string) => (isEscaped ? String(literalIn(`"${quoted}"`)) : quoted);
  const found: Lettering[] = [];
  for (const line of csg.split('\n').filter((textLine) => /^[\s%#]*text\(/.test(textLine))) {
    const fontAt = line.lastIndexOf(', font = "');
    const text = line.slice(line.indexOf('"') + 1, line.lastIndexOf('", size = ', fontAt));
    const font = /^, font = "(.*)", direction = /s.exec(line.slice(fontAt))?.[1];
    if (font === undefined) return null;
    found.push({ text: read(text), font: read(font) });
  }
  return distinctBy(found, (text) => JSON.stringify(text));
}

/** The files from which a CSG tree takes shapes, as `import`, `surface` and the two extrusions can. */
export const importsIn = (csg: string): string[] =>
  distinct(
    Array.from(csg.matchAll(/^[\s%#]*\w+\(file = ("(?:[^"\\]|\\.)+")/gm), ([, name = '']) =>
      String(literalIn(name)),
    ),
  );

/** The points of a drawing, with y upwards. */
export const pointsIn = (svg: string): [x: number, y: number][] =>
  Array.from(svg.matchAll(/[ML] (-?[\d.e+-]+),(-?[\d.e+-]+)/g), ([, x, y]) => [Number(x), -Number(y)]);
