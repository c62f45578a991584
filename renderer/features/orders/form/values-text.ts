/** The values of a line's options as one form value. */
import type { OrderedValue } from '#shared/domain/catalogue/option-schema.ts';
import { asFieldName } from '../../../components/forms/field-name.ts';

export const formatValues = (values: readonly OrderedValue[] = []): string =>
  values.length === 0 ? '' : JSON.stringify(values.map(({ option, value }) => ({ option, value })));

/** @param text from `formatValues` */
export const parseValues = (text: string): OrderedValue[] => JSON.parse(text || '[]') as OrderedValue[];

/** The name under which the error of one option is shown. */
export const optionInput = (field: string, option: string): string => `${field}-${asFieldName(option)}`;
