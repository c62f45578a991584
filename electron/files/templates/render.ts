/**
 * Has OpenSCAD make a model from a template. It exits with 0 after making many a wrong part, so cheap runs first show that
 * the values arrive and that the text can be drawn. The buyer's values travel only in a parameter file.
 */
import { readFile, realpath, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { MAX_TEMPLATE_WARNINGS, type ModelDoubt } from '#shared/domain/parts/template-schema.ts';
import { isFont, parametersOf } from '#shared/domain/templates/parameters.ts';
import type { Recipe, RecipeValue } from '#shared/domain/templates/recipe.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { pathExists, removeFile } from '../../platform/files.ts';
import { blameUpload } from '../library/upload.ts';
import { surveyInWorker } from '../models/run-worker.ts';
import type { Survey } from '../models/survey.ts';
import { type Installed, runProgram, type RunOptions, SliceError } from '../slicing/program.ts';
import { doubtsAbout } from './doubts.ts';
import {
  checkDependencies,
  checkImports,
  type Folder,
  layOut,
  ownFile,
  TEMPLATE_FILE,
  usingFonts,
} from './folder.ts';
import { checkLettering } from './lettering.ts';
import {
  dependenciesIn,
  failure,
  importsIn,
  isSameValue,
  type Lettering,
  letteringIn,
  messagesIn,
  valuesIn,
} from './output.ts';

type Run = RunOptions & Omit<Installed, 'build'> & Folder;

const VALUES_FILE = ownFile('values.json');
const DEPENDENCIES_FILE = ownFile('dependencies.txt');
/** OpenSCAD would take the cheap runs for previews, in which a template may draw something else. */
const WITH_VALUES = ['-D', '$preview=false', '-p', VALUES_FILE, '-P', 'order', TEMPLATE_FILE];

/** The arguments that draw each body. The selector may be hidden, and a parameter file sets no such variable. */
function bodiesOf({ colours }: Recipe): Readonly<{ name: string; args: readonly string[] }>[] {
  if (colours === null) return [{ name: '', args: WITH_VALUES }];
  return colours.values.map((value) => ({
    name: String(value),
    args: ['-D', `${colours.parameter}=${JSON.stringify(value)}`, ...WITH_VALUES],
  }));
}

/** All paths are relative, since OpenSCAD 2021.01 on Windows cannot open one that is not ASCII, as a user's folder may be. */
async function produce(run: Run, name: string, args: readonly string[]) {
  const path = join(run.cwd, ownFile(name));
  const listPath = join(run.cwd, DEPENDENCIES_FILE);
  await Promise.all([path, listPath].map((old) => removeFile(old)));
  const output = ['-o', ownFile(name), '-d', DEPENDENCIES_FILE];
  const { stderr, hasFailed } = await runProgram(run.program, [...output, ...args], run);
  const dependencies = dependenciesIn(await readFile(listPath, 'utf8').catch(() => ''));
  // This comes first, since a message could quote what has been read.
  checkDependencies(run, dependencies);
  const { problem, warnings } = messagesIn(stderr.replaceAll(run.root, '').replaceAll(ownFile(''), ''));
  if (problem) throw new SliceError(problem);
  if (hasFailed || !(await pathExists(path))) throw failure('template', warnings[0]);
  return { path, warnings, dependencies };
}

const produceText = async (...args: Parameters<typeof produce>) =>
  readFile((await produce(...args)).path, 'utf8');

function writeValues({ cwd }: Run, values: readonly RecipeValue[]): Promise<void> {
  const order = Object.fromEntries(values.map(({ parameter, value }) => [parameter, String(value)]));
  return writeFile(
    join(cwd, VALUES_FILE),
    JSON.stringify({ fileFormatVersion: '1', parameterSets: { order } }),
  );
}

/** OpenSCAD ignores a parameter file or a value that it cannot use. */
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

/** Works out the shapes without drawing them, which is when OpenSCAD would read the files that they come from. */
async function plan(run: Run, recipe: Recipe) {
  await writeValues(run, recipe.values);
  let csg = '';
  const fonts: string[] = [];
  for (const { args } of bodiesOf(recipe)) {
    const { path, dependencies } = await produce(run, 'template.csg', args);
    csg += await readFile(path, 'utf8');
    fonts.push(...dependencies.filter(isFont).map((font) => resolve(run.cwd, font)));
  }
  await checkImports(run, importsIn(csg));
  return { csg, fonts };
}

/** Rejects if the template would draw the sample text of a parameter that nothing fills, or a wrong letter. */
async function checkTexts(run: Run, recipe: Recipe, csg: string, fonts: readonly string[]): Promise<void> {
  const lettering = letteringIn(csg, run.version);
  if (lettering === null) throw failure('glyph', '↵');
  const sample = drawnSample(recipe, lettering);
  if (sample) throw failure('unfilled', sample.name);
  const problem = await checkLettering(lettering, async (sheet) => {
    await writeFile(join(run.cwd, ownFile('sheet.scad')), [...usingFonts(run.cwd, fonts), sheet].join('\n'));
    return produceText(run, 'sheet.svg', [ownFile('sheet.scad')]);
  });
  if (problem) throw new SliceError(problem);
}

/** Draws what has last been planned. */
async function draw(run: Run, recipe: Recipe, stem: string) {
  const paths: string[] = [];
  const warnings: string[] = [];
  for (const { name, args } of bodiesOf(recipe)) {
    const file = `${stem}-${paths.length}.stl`;
    const body = await produce(run, file, ['--export-format', 'binstl', ...args]).catch((error: unknown) => {
      const isEmpty =
        error instanceof SliceError && error.problem.detail.includes('top level object is empty');
      throw isEmpty && recipe.colours ? failure('emptyColour', name) : error;
    });
    paths.push(body.path);
    warnings.push(...body.warnings);
  }
  const survey = await surveyInWorker(paths, run.signal).catch(blameUpload);
  return { paths, warnings: distinct(warnings), survey };
}

/** Returns a function that draws the template with other values, and draws no shapes twice. */
function comparisons(run: Run, recipe: Recipe, csg: string, model: Survey) {
  const known = new Map([[csg, model]]);
  return async (values: readonly RecipeValue[]): Promise<Survey | null> => {
    try {
      const other = (await plan(run, { ...recipe, values })).csg;
      const survey = known.get(other) ?? (await draw(run, recipe, 'other')).survey;
      known.set(other, survey);
      return survey;
    } catch (error) {
      const isRefused =
        error instanceof SliceError && ['template', 'lacksFile', 'emptyColour'].includes(error.problem.code);
      if (isRefused) return null;
      throw error;
    }
  };
}

/** `paths` has a binary STL for each colour. */
export type Rendered = Readonly<{
  paths: readonly string[];
  doubts: readonly ModelDoubt[];
  warnings: readonly string[];
}>;

/**
 * Rejects with SliceError, or with the signal's reason.
 * @param zipPath a copy of the recipe's ZIP file, if it has one
 */
export async function render(
  options: RunOptions & Omit<Installed, 'build'>,
  given: Recipe,
  zipPath?: string,
): Promise<Rendered> {
  // The parameter file would override the selector.
  const unselected = given.values.filter(({ parameter }) => parameter !== given.colours?.parameter);
  // Many fonts have a letter with an accent, but not the accent alone.
  const values = unselected.map((entry) =>
    typeof entry.value === 'string' ? { ...entry, value: entry.value.normalize() } : entry,
  );
  const recipe = { ...given, values };
  // OpenSCAD lists the files that it reads by their real paths.
  const root = join(await realpath(options.cwd), 'template');
  const run = { ...options, ...(await layOut(root, recipe.source, zipPath)) };
  const { csg, fonts } = await plan(run, recipe);
  await checkValues(run, recipe);
  await checkTexts(run, recipe, csg, fonts);
  const { paths, warnings, survey } = await draw(run, recipe, 'model');
  const whole = recipe.colours?.values[survey.shares.indexOf(1)];
  if (whole !== undefined) throw failure('wholeColour', String(whole));
  const doubts = await doubtsAbout(survey, recipe, comparisons(run, recipe, csg, survey));
  return { paths, doubts, warnings: warnings.slice(0, MAX_TEMPLATE_WARNINGS) };
}
