import { isMainColour } from '#shared/domain/catalogue/configure.ts';
import { isSpelt } from '#shared/domain/catalogue/option-names.ts';
import type { ProductOption } from '#shared/domain/catalogue/option-schema.ts';

/**
 * The values that a person can choose. The shop's colours work for a colour option without being listed.
 * @param soldIn the product's list of colours. If there are any, they take the place of the shop's for its main colour.
 */
export function choicesOf(
  option: ProductOption,
  stocked: readonly string[],
  soldIn: readonly string[] = [],
): string[] {
  const { kind, values } = option;
  const isOpen = kind === 'colour' && !(isMainColour(option) && soldIn.length > 0);
  const more = isOpen ? stocked.filter((colour) => !values.some((entry) => isSpelt(entry, colour))) : [];
  return [...values.map(({ value }) => value), ...more];
}
