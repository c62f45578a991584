/** Reads what OpenSCAD writes, as of 2021.01. Pure. */
import type { ParameterValue } from '#shared/domain/templates/parameters.ts';
import { literalIn } from '#shared/domain/templates/parameters.ts';
import { distinctBy } from '#shared/lib/arrays.ts';
import { oneLine } from '../slicing/arguments.ts';

export const versionIn = (output: string): string | null =>
  /^OpenSCAD version (\d{4}(?:\.\d{1,2}){1,2})/m.exec(output)?.[1] ?? null;

/** The first error or warning. For a failed assertion, that is the template's own message if it has one. */
export function complaintIn(stderr: string): string | null {
  const line = /^(?:ERROR|WARNING|EXPORT-WARNING): (.*)|^(Current top level object is .*)/m.exec(stderr);
  if (line === null) return null;
  const text = line[1] ?? line[2] ?? '';
  return oneLine(/^Assertion .* failed: "(.*)" in file /.exec(text)?.[1] ?? text);
}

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
 * The texts in a CSG tree, or null if one cannot be read, as when it has a line break. Quotes in a text are not escaped,
 * so only the last font on its line is the real one.
 */
export function letteringIn(csg: string): Lettering[] | null {
  const found: Lettering[] = [];
  for (const line of csg.split('\n').filter((one) => /^[\s%#]*text\(/.test(one))) {
    const fontAt = line.lastIndexOf(', font = "');
    const text = line.slice(line.indexOf('"') + 1, line.lastIndexOf('", size = ', fontAt));
    const font = /^, font = "(.*)", direction = /s.exec(line.slice(fontAt))?.[1];
    if (font === undefined) return null;
    found.push({ text, font });
  }
  return distinctBy(found, (one) => JSON.stringify(one));
}

/** Whether a CSG tree takes a shape from a file. */
export const readsFile = (csg: string): boolean => /^[\s%#]*(?:import|surface)\(/m.test(csg);

/** The points of a drawing, with y upwards. */
export const pointsIn = (svg: string): [x: number, y: number][] =>
  Array.from(svg.matchAll(/[ML] (-?[\d.e+-]+),(-?[\d.e+-]+)/g), ([, x, y]) => [Number(x), -Number(y)]);
