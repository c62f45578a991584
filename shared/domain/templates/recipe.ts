/** The values with which a line's part is made from its template. */
import { configure, mayBeLeftOut, type OptionContext } from '../catalogue/configure.ts';
import type { OrderLine } from '../orders/schema.ts';
import type { Product } from '../catalogue/schema.ts';
import { memoize } from '../memoize.ts';
import type { Part } from '../parts/schema.ts';
import type { TemplateColours } from '../parts/template-schema.ts';
import { fnv1a } from '../state/fnv.ts';
import { parametersOf, type ParameterValue, takesText, valueFor } from './parameters.ts';
import type { ValueProblem } from './schema.ts';

/** `option` is present if the value is a text that the buyer has typed. */
export type RecipeValue = Readonly<{ parameter: string; value: ParameterValue; option?: string }>;

export type Recipe = Readonly<{
  source: string;
  zip: string | null;
  colours: TemplateColours | null;
  values: readonly RecipeValue[];
}>;

export const recipeOf = (
  { template, templateZip, templateColours }: Part,
  values: readonly RecipeValue[],
): Recipe => ({
  source: template ?? '',
  zip: templateZip,
  colours: templateColours,
  values,
});

const hashOf = memoize(fnv1a);

/** A checksum of the recipe. A failure is stored under it, so correcting the template or a value makes a new task. */
export const sourceOfRecipe = ({ source, ...rest }: Recipe): string =>
  `${hashOf(source)}/${fnv1a(JSON.stringify(rest))}`;

/**
 * The recipe for a line's part, or why there is none. It uses the product and the template as they are now,
 * so that a correction to either also applies to the lines that are waiting. A text that the buyer left out
 * becomes empty, never the template's default.
 */
export function recipeFor(
  context: OptionContext,
  template: Part,
  product: Product | undefined,
  line: OrderLine,
  { personal }: Part,
): Recipe | ValueProblem {
  if (product === undefined) return recipeOf(template, []);
  const chosen = configure(context, product, { ...line, quantity: 1 }).parts.filter(
    ({ part }) => part === personal?.of,
  );
  const part =
    chosen.length === 1 ? chosen[0] : chosen.find(({ position }) => position === personal?.position);
  if (part === undefined) return { fault: 'changed', option: '' };
  const options = product.options.filter(({ parts }) => parts.length === 0 || parts.includes(part.position));
  const texts = options.filter(({ kind, parameter }) => kind === 'text' && parameter !== null);
  const typed = part.texts.filter(({ value }) => value.trim() !== '');
  const unbound = typed.find(({ option }) => !texts.some(({ name }) => name === option));
  if (unbound) return { fault: 'unbound', option: unbound.option };
  const needed = texts.find((option) => part.texts.length > 0 || !mayBeLeftOut(option));
  if (needed && typed.length === 0) return { fault: 'empty', option: needed.name };

  const parameters = parametersOf(template.template ?? '');
  const values: RecipeValue[] = [];
  for (const { name: option, kind, parameter: name } of options) {
    const [given, second] = part.parameters.filter((candidate) => candidate.name === name);
    if (name === null || (given === undefined && kind !== 'text')) continue;
    const parameter = parameters.find((candidate) => candidate.name === name);
    if (parameter === undefined) return { fault: 'noParameter', option };
    // Two options fill the same parameter with different values, so one would be lost.
    if (second && second.value !== given?.value) return { fault: 'unbound', option };
    const checked = valueFor(parameter, given?.value ?? '');
    if ('fault' in checked) return { ...checked, option };
    values.push({ parameter: name, ...checked, ...(kind === 'text' && takesText(parameter) && { option }) });
  }
  return recipeOf(template, values);
}
