/** All form schemas, per decimal separator. */
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { jobSchemas } from './job-schemas.ts';
import { filamentSchemas, printerSchemas, spoolSchemas } from './entity-schemas.ts';
import type { DecimalSeparator } from '../parse-input.ts';

const create = (decimal: DecimalSeparator) => ({
  ...printerSchemas(decimal),
  ...filamentSchemas(decimal),
  ...spoolSchemas(decimal),
  ...jobSchemas(decimal),
});
export type Schemas = ReturnType<typeof create>;

export const SCHEMAS: Readonly<Record<DecimalSeparator, Schemas>> = { '.': create('.'), ',': create(',') };

/**
 * Returns the locale's decimal separator.
 * @param locale a BCP 47 tag
 */
export function decimalOf(locale: string): DecimalSeparator {
  const parts = new Intl.NumberFormat(locale).formatToParts(0.5);
  return parts.find(({ type }) => type === 'decimal')?.value === ',' ? ',' : '.';
}

/** Returns the user's decimal separator and the matching schemas. */
export function useSchemas(): Schemas & Readonly<{ decimal: DecimalSeparator }> {
  const decimal = decimalOf(useTranslator().locale);
  return { ...SCHEMAS[decimal], decimal };
}
