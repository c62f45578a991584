/** Derives a form's schema and initial values from an entity's field definitions. All form values are text. */
import { z } from 'zod';
import {
  defaultOf,
  type Field,
  type FieldMap,
  inputFields,
  type InputName,
  type InputsOf,
  mapFields,
  type RecordOf,
  valueSchema,
  valueType,
} from '#shared/domain/fields.ts';
import { formatZonedTime } from '#shared/i18n/zoned-time.ts';
import { shopTimeZone } from '../../store/replica/time-zone.ts';
import {
  formatDurationInput,
  formatListInput,
  formatDateTimeInput,
  formatNumberListInput,
  formatNumberInput,
  formatPriceInput,
} from './format-input.ts';
import {
  amount,
  amounts,
  blankAsNull,
  deadline,
  type DecimalSeparator,
  DENSITY,
  duration,
  GRAMS,
  grams,
  list,
  localDateTime,
  MILLIMETRES,
  MONEY,
  WHOLE,
} from './parse-input.ts';

/** Parses the text of each input field and validates it with the same rules as the command. */
export function formSchema<F extends FieldMap>(fields: F, decimal: DecimalSeparator) {
  const shape = mapFields(inputFields(fields), (field) => {
    const { parser } = codecFor(field, decimal);
    return valueType(field.schema).isNullable ? blankAsNull(parser) : parser;
  });
  return z.object(shape as { [K in InputName<F>]: z.ZodType<InputsOf<F>[K], string> });
}

/** The initial text of each input field: the record's values, or the defaults if `record` is null. */
export function formValues<F extends FieldMap>(
  fields: F,
  decimal: DecimalSeparator,
  record: RecordOf<F> | null,
) {
  return mapFields(inputFields(fields), (field, name) => {
    const value: unknown = record === null ? defaultOf(field) : record[name];
    return value === null || value === undefined ? '' : codecFor(field, decimal).format(value as never);
  }) as Record<InputName<F>, string>;
}

/** Converts between text and a value that is not null. The value's type depends on the field. */
type Codec = Readonly<{ parser: z.ZodType<unknown, string>; format: (value: never) => string }>;

function codecFor(field: Field, decimal: DecimalSeparator): Codec {
  const { scalar, isList } = valueType(field.schema);
  if (scalar instanceof z.ZodNumber) return numberCodec(field, isList, decimal);
  if (scalar instanceof z.ZodBoolean) return CHECKBOX;
  const schema = valueSchema(field);
  if (isList) return { parser: list(schema), format: formatListInput };
  return { parser: schema as z.ZodType<unknown, string>, format: String };
}

const CHECKBOX: Codec = {
  parser: z.enum(['', 'yes']).transform((text) => text === 'yes'),
  format: (checked: boolean) => (checked ? 'yes' : ''),
};

const DISPLAY_UNITS = { mg: GRAMS, um: MILLIMETRES, mgPerCm3: DENSITY, cents: MONEY };

function numberCodec(field: Field, isList: boolean, decimal: DecimalSeparator): Codec {
  const schema = valueSchema(field) as z.ZodType<number, number>;
  if (field.deadline)
    return {
      parser: deadline(schema, shopTimeZone),
      format: (at: number) => formatZonedTime(at, shopTimeZone(), 'end'),
    };
  if (field.unit === 'epochMs') return { parser: localDateTime(schema), format: formatDateTimeInput };
  if (field.unit === 'seconds') return { parser: duration(schema), format: formatDurationInput };
  const unit = field.unit === undefined ? WHOLE : DISPLAY_UNITS[field.unit];
  if (isList)
    return {
      parser: amounts(schema, unit, decimal),
      format: (values: readonly number[]) => formatNumberListInput(values, decimal, unit.factor),
    };
  return {
    parser: unit === GRAMS ? grams(schema, decimal) : amount(schema, unit, decimal),
    format: (value: number) =>
      unit === MONEY ? formatPriceInput(value, decimal) : formatNumberInput(value, decimal, unit.factor),
  };
}
