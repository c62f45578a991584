/**
 * Has OpenSCAD make a model from a template. It exits with 0 after making many a wrong part, so cheap runs first show that
 * the values arrive and that the text can be drawn. The values travel only in a parameter file.
 */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { SliceProblem } from '#shared/domain/slicing/schema.ts';
import { parametersOf } from '#shared/domain/templates/parameters.ts';
import type { Recipe } from '#shared/domain/templates/recipe.ts';
import { pathExists } from '../../platform/files.ts';
import { oneLine } from '../slicing/arguments.ts';
import { runProgram, type RunOptions, SliceError } from '../slicing/program.ts';
import { checkLettering } from './lettering.ts';
import { complaintIn, isSameValue, type Lettering, letteringIn, readsFile, valuesIn } from './output.ts';

type Run = RunOptions & Readonly<{ program: string }>;

const WITH_VALUES = ['-p', 'values.json', '-P', 'order', 'template.scad'];

const failure = (code: SliceProblem['code'], detail = '') =>
  new SliceError({ code, detail: oneLine(detail) });

/** Resolves with the path of the file that it has written. */
async function produce(run: Run, name: string, args: readonly string[]): Promise<string> {
  const path = join(run.cwd, name);
  const { stderr, hasFailed } = await runProgram(run.program, ['--hardwarnings', '-o', path, ...args], run);
  // A result that is not a solid gets only a warning.
  const complaint = complaintIn(stderr);
  if (hasFailed || complaint !== null || !(await pathExists(path)))
    throw failure('template', complaint ?? '');
  return path;
}

const produceText = async (...args: Parameters<typeof produce>) => readFile(await produce(...args), 'utf8');

/** OpenSCAD ignores a parameter file or a value that it cannot use, and later versions cut a text short. */
async function checkValues(run: Run, { values }: Recipe): Promise<void> {
  const arrived = valuesIn(await produceText(run, 'template.ast', WITH_VALUES));
  const lost = values.find(({ parameter, value }) => !isSameValue(value, arrived.get(parameter)));
  if (lost) throw failure('ignored', lost.parameter);
}

/** The text parameter that nothing fills and whose sample is drawn: whole, in other case, or letter by letter. */
function drawnSample({ source, values }: Recipe, lettering: readonly Lettering[]) {
  const drawn = new Set(lettering.map(({ text }) => text.toLowerCase()));
  // The buyer's own text may happen to hold the sample.
  const given = values.map(({ value }) => String(value).toLowerCase());
  return parametersOf(source).find(({ name, value, choices }) => {
    const sample = typeof value === 'string' && choices === null ? value.trim().toLowerCase() : '';
    if (sample === '' || values.some(({ parameter }) => parameter === name)) return false;
    const isWhole = drawn.values().some((text) => text.includes(sample) && !given.includes(text));
    return isWhole || Array.from(sample).every((letter) => drawn.has(letter));
  });
}

/** Rejects if the template would draw the sample text of a parameter that nothing fills, or a wrong letter. */
async function checkShapes(run: Run, recipe: Recipe): Promise<void> {
  const csg = await produceText(run, 'template.csg', WITH_VALUES);
  if (readsFile(csg)) throw failure('readsFile');
  const lettering = letteringIn(csg);
  if (lettering === null) throw failure('glyph', '↵');
  const sample = drawnSample(recipe, lettering);
  if (sample) throw failure('unfilled', sample.name);
  const problem = await checkLettering(lettering, async (sheet) => {
    await writeFile(join(run.cwd, 'sheet.scad'), sheet);
    return produceText(run, 'sheet.svg', ['sheet.scad']);
  });
  if (problem) throw new SliceError(problem);
}

/** Resolves with the path of a binary STL. Rejects with SliceError, or with the signal's reason. `cwd` must be empty. */
export async function render(run: Run, given: Recipe): Promise<string> {
  // Many fonts have a letter with an accent, but not the accent alone.
  const values = given.values.map((one) =>
    typeof one.value === 'string' ? { ...one, value: one.value.normalize() } : one,
  );
  const recipe = { ...given, values };
  const order = Object.fromEntries(values.map(({ parameter, value }) => [parameter, String(value)]));
  await writeFile(join(run.cwd, 'template.scad'), recipe.source);
  await writeFile(
    join(run.cwd, 'values.json'),
    JSON.stringify({ fileFormatVersion: '1', parameterSets: { order } }),
  );
  await checkValues(run, recipe);
  await checkShapes(run, recipe);
  return produce(run, 'model.stl', ['--export-format', 'binstl', ...WITH_VALUES]);
}
