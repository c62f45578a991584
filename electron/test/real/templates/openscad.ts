/** The real OpenSCAD, which `.ci/run --all` installs, and the guide's template. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Recipe } from '#shared/domain/templates/recipe.ts';
import { render } from '../../../files/templates/render.ts';
import { createTempDir } from '../../support/fixtures.ts';

export const OPENSCAD = '/usr/bin/openscad';

/** For `describe.skipIf`. Always false in CI, where a missing program must fail the test. */
export const lacksOpenScad = process.env.CI === undefined && !existsSync(OPENSCAD);

export const NAME_TAG = readFileSync(
  join(import.meta.dirname, '../../../../docs/guide/name-tag.scad'),
  'utf8',
);

/** Renders a recipe in a folder of its own. */
export async function renderAlone(recipe: Partial<Recipe>, program = OPENSCAD, zipPath?: string) {
  const run = {
    program,
    version: '2021.01',
    cwd: await createTempDir(),
    signal: new AbortController().signal,
  };
  const rendered = await render(
    run,
    { source: '', zip: null, colours: null, values: [], ...recipe },
    zipPath,
  );
  return { ...rendered, path: rendered.paths[0] ?? '' };
}

export const readCase = (name: string): string =>
  readFileSync(join(import.meta.dirname, 'cases', `${name}.scad`), 'utf8');
