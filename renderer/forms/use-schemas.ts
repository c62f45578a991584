/** All form schemas, per decimal separator. */
import { useWords } from '../store/language.ts';
import { jobSchemas } from './job-schemas.ts';
import { filamentSchemas, printerSchemas, spoolSchemas } from './schemas.ts';
import type { Decimal } from './values.ts';

const create = (decimal: Decimal) => ({
  ...printerSchemas(decimal),
  ...filamentSchemas(decimal),
  ...spoolSchemas(decimal),
  ...jobSchemas(decimal),
});
export type Schemas = ReturnType<typeof create>;

export const SCHEMAS: Readonly<Record<Decimal, Schemas>> = { '.': create('.'), ',': create(',') };

/**
 * Returns the locale's decimal separator.
 * @param locale a BCP 47 tag
 */
export function decimalOf(locale: string): Decimal {
  const parts = new Intl.NumberFormat(locale).formatToParts(0.5);
  return parts.find(({ type }) => type === 'decimal')?.value === ',' ? ',' : '.';
}

/** Returns the user's decimal separator and the matching schemas. */
export function useSchemas(): Schemas & Readonly<{ decimal: Decimal }> {
  const decimal = decimalOf(useWords().locale);
  return { ...SCHEMAS[decimal], decimal };
}
