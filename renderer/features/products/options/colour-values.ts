/** The form shows a product's `colours` as the values of its colour option, and saves them in that short form again. */
import { isSameValue } from '#shared/domain/canonical.ts';
import { isMainColour, optionsOf } from '#shared/domain/catalogue/configure.ts';
import { type OptionInput, toOption } from '#shared/domain/catalogue/option-input.ts';
import { Colour, MAX_COLOURS, type Product } from '#shared/domain/catalogue/schema.ts';
import { coveredValues, keepsStock } from '#shared/domain/catalogue/stocked.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { splitKeys } from '../../orders/form/lines.ts';
import { optionField, OPTIONS_FIELD, valueField } from './option-values.ts';

/** Marks the colours that only an answer or an import has added, so that saving does not start to keep them in stock. */
export const unstockedValues = (product: Product): Values =>
  Object.fromEntries(
    optionsOf(product).flatMap((option, key) => {
      const covered = coveredValues(product, option);
      return (isMainColour(option) && keepsStock(product) ? option.values : []).flatMap((entry, position) =>
        covered.includes(entry) ? [] : [[valueField(String(key), String(position), 'isUnstocked'), 'yes']],
      );
    }),
  );

/** An option that says no more than its colours do is left out. */
export function withShortColours(values: Partial<Values>, options: readonly OptionInput[]) {
  const unstocked = splitKeys(values[OPTIONS_FIELD]).flatMap((option) =>
    splitKeys(values[optionField(option, 'values')]).flatMap((key) =>
      values[valueField(option, key, 'isUnstocked')]
        ? (values[valueField(option, key, 'value')]?.trim() ?? [])
        : [],
    ),
  );
  const main = options.find((option) => isMainColour(toOption(option)));
  const colours = (main?.values ?? [])
    .map(({ value }) => value)
    .filter((value) => Colour.safeParse(value).success && !unstocked.includes(value))
    .slice(0, MAX_COLOURS);
  const isShort = main !== undefined && isSameValue([toOption(main)], optionsOf({ colours, options: [] }));
  return { colours, options: options.filter((option) => !isShort || option !== main) };
}
