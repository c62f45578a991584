/**
 * A template is tried with a short and a long text before any order, and again whenever the template or the
 * options that fill it change.
 */
import { distinctBy } from '../../lib/arrays.ts';
import type { Product } from '../catalogue/schema.ts';
import type { Part } from '../parts/schema.ts';
import type { TemplateSample } from '../parts/template-schema.ts';
import { likelyText, parametersOf, takesText } from './parameters.ts';
import { type Recipe, recipeOf, sourceOfRecipe } from './recipe.ts';

export const SHORT_TEXT = 'Ida';
const LONG_TEXT = 'Maximiliane';

/** `text` is empty if the template takes none. `sample` is undefined until it has been made. */
export type Trial = Readonly<{ text: string; recipe: Recipe; sample: TemplateSample | undefined }>;

/** The options that fill the template's parameters, in any product. */
const optionsFor = (template: Part, products: Iterable<Product>) =>
  [...products].flatMap(({ parts, options, retired }) =>
    parts.flatMap(({ part }, position) =>
      part === template.id && !retired
        ? options.filter((option) => option.parts.length === 0 || option.parts.includes(position))
        : [],
    ),
  );

export function trialsOf(template: Part, products: Iterable<Product>): Trial[] {
  const source = template.template ?? '';
  const parameters = parametersOf(source).filter(takesText);
  const options = optionsFor(template, products);
  const bound = parameters.flatMap(({ name, max }) => {
    const option = options.find(({ kind, parameter }) => kind === 'text' && parameter === name);
    return option ? { name, max, option: option.name } : [];
  });
  const guessed = bound.length === 0 ? likelyText(source) : undefined;
  const filled = guessed ? [{ ...guessed, option: guessed.name }] : bound;
  // The other text parameters keep the template's sample text: all of them until a product says which are the
  // buyer's, and then only those that an option fills.
  const atDefault = parameters.filter(
    ({ name }) =>
      !filled.some((text) => text.name === name) &&
      (bound.length === 0 || options.some(({ parameter }) => parameter === name)),
  );
  const trials = [SHORT_TEXT, LONG_TEXT].map((text): Trial => {
    const recipe = recipeOf(template, [
      ...filled.map(({ name, max, option }) => ({ parameter: name, value: text.slice(0, max), option })),
      ...atDefault.map(({ name, value }) => ({ parameter: name, value })),
    ]);
    return {
      text: text.slice(0, Math.max(0, ...filled.map(({ max }) => max))),
      recipe,
      sample: template.samples.find((sample) => sample.source === sourceOfRecipe(recipe)),
    };
  });
  return distinctBy(trials, ({ text }) => text);
}

/**
 * A warning without its quoted texts and its numbers, except the line number, so that the same warning can be
 * recognised for another text.
 */
const gistOf = (warning: string) => warning.replace(/"[^"]*"|(?<!line \d*)-?\d[\d.e+-]*/g, '');

/** Whether a sample that came out right gave the same warning, so that the admin has seen it already. */
export const isHarmless = ({ samples }: Part, warning: string): boolean =>
  samples.some(
    ({ doubts, warnings }) =>
      doubts.length === 0 && warnings.some((seen) => gistOf(seen) === gistOf(warning)),
  );
