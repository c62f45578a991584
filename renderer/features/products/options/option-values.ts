/** A product's options as form values, which are flat text. They name its parts by the keys of their lines. */
import type { z } from 'zod';
import { setSameColour } from '#shared/domain/catalogue/option-colours.ts';
import { MaterialName } from '#shared/domain/filaments/schema.ts';
import { mayBeLeftOut } from '#shared/domain/catalogue/configure.ts';
import { OptionInput, OptionName, OptionValueInput } from '#shared/domain/catalogue/option-input.ts';
import { nameKey, valueKey } from '#shared/domain/catalogue/option-names.ts';
import {
  OPTION_KINDS,
  type OptionKind,
  type OptionValue,
  type ProductOption,
} from '#shared/domain/catalogue/option-schema.ts';
import { Colour, PartsPerProduct } from '#shared/domain/catalogue/schema.ts';
import { formatListInput } from '../../../components/forms/format-input.ts';
import {
  amount,
  blankAsNull,
  type DecimalSeparator,
  list,
  WHOLE,
} from '../../../components/forms/parse-input.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { lineKeys, splitKeys } from '../../orders/form/lines.ts';

/** Lists the keys of the options. */
export const OPTIONS_FIELD = 'optionKeys';

/** `spare` parts are those that it chooses between, but that none of its values has yet. */
type OptionField = 'name' | 'kind' | 'parts' | 'spare' | 'aliases' | 'parameter' | 'values' | 'isOptional';
/** `isDefault` allows a blank value. With `isOwn`, a blank meaning stands for the parts' own colour or material. */
type ValueField =
  'value' | 'meaning' | 'parts' | 'aliases' | 'skus' | 'argument' | 'isDefault' | 'isOwn' | 'isUnstocked';

export const optionField = (option: string, field: OptionField) => `option${option}-${field}`;
export const valueField = (option: string, value: string, field: ValueField) =>
  `option${option}v${value}-${field}`;

export type Purpose = Readonly<{ kind: OptionKind; filament: number }>;

/** One field says what an option does, and for which filament. */
export const formatPurpose = ({ kind, filament }: Purpose) =>
  kind === 'colour' && filament > 0 ? `${kind}/${filament}` : kind;

export function parsePurpose(text = ''): Purpose {
  const [kind, filament = 0] = text.split('/');
  return {
    kind: OPTION_KINDS.find((optionKind) => optionKind === kind) ?? 'nothing',
    filament: Number(filament),
  };
}

export const hasValues = (kind: OptionKind) => kind !== 'text' && kind !== 'nothing';

const named = <F extends string>(nameOf: (field: F) => string, texts: Readonly<Record<F, string>>): Values =>
  Object.fromEntries(Object.entries<string>(texts).map(([field, text]) => [nameOf(field as F), text]));

function valueValues(option: string, key: string, kind: OptionKind, entry: OptionValue): Values {
  const { value, parts, aliases, skus, argument } = entry;
  const meaning = kind !== 'parts' && kind !== 'text' && kind !== 'nothing' ? entry[kind] : '';
  return named((field: Exclude<ValueField, 'isUnstocked'>) => valueField(option, key, field), {
    value,
    meaning: meaning === value ? '' : String(meaning ?? ''),
    parts: parts.join(),
    aliases: formatListInput(aliases),
    skus: formatListInput(skus),
    argument: argument ?? '',
    isDefault: value === '' ? 'yes' : '',
    isOwn: meaning === null ? 'yes' : '',
  });
}

function optionValues(key: string, option: ProductOption): Values {
  const { name, kind, parts, aliases, parameter } = option;
  const values = kind === 'text' ? [] : option.values;
  const spare = parts.filter((position) => !values.some((entry) => entry.parts.includes(position)));
  return Object.assign(
    named((field: OptionField) => optionField(key, field), {
      name,
      kind: formatPurpose(option),
      parts: kind === 'parts' ? '' : parts.join(),
      spare: kind === 'parts' ? spare.join() : '',
      aliases: formatListInput(aliases),
      parameter: parameter ?? '',
      values: [...values.keys()].join(),
      isOptional: kind === 'text' && mayBeLeftOut(option) ? 'yes' : '',
    }),
    ...values.map((entry, position) => valueValues(key, String(position), kind, entry)),
  ) as Values;
}

/** The keys of a stored product's lines are their positions. */
export const storedOptionValues = (options: readonly ProductOption[]): Values =>
  Object.assign(
    { [OPTIONS_FIELD]: [...options.keys()].join() },
    ...options.map((option, position) => optionValues(String(position), option)),
  ) as Values;

/** Returns a key whose fields the form has never had, and the list in `field` with that key. */
function withNewKey(values: Partial<Values>, field: string, fieldOf: (key: string) => string) {
  let next = 1;
  while (fieldOf(`n${next}`) in values || splitKeys(values[field]).includes(`n${next}`)) next += 1;
  return [`n${next}`, [...splitKeys(values[field]), `n${next}`].join()] as const;
}

/** Returns the form values that add a blank value to an option. */
export function addValue(values: Partial<Values>, option: string): Values {
  const field = optionField(option, 'values');
  const [key, keys] = withNewKey(values, field, (newKey) => valueField(option, newKey, 'value'));
  return { [valueField(option, key, 'value')]: '', [field]: keys };
}

/** Returns the form values that add an option. One that needs its values listed starts with two blank ones. */
export function addOption(values: Partial<Values>, name: string, purpose: Purpose): Values {
  const [key, keys] = withNewKey(values, OPTIONS_FIELD, (newKey) => optionField(newKey, 'kind'));
  const added = {
    [optionField(key, 'name')]: name,
    [optionField(key, 'kind')]: formatPurpose(purpose),
    [OPTIONS_FIELD]: keys,
  };
  if (!hasValues(purpose.kind)) return added;
  const first = { ...added, ...addValue(added, key) };
  return { ...first, ...addValue(first, key) };
}

/** Returns the form values that take a key out of the list in `field`. */
export const removeKey = (values: Partial<Values>, field: string, key: string): Values => ({
  [field]: splitKeys(values[field])
    .filter((other) => other !== key)
    .join(),
});

type Issue = z.core.$ZodIssue;

export const customIssue = (field: string, reason: string): Issue => ({
  code: 'custom',
  path: [field],
  message: '',
  params: { reason },
});

type Target = Purpose & Readonly<{ parts: readonly number[] }>;

const VALUE = OptionValueInput.shape;

/** Leaves out what has an issue, so that the rest can be tried while it is being typed. */
export function parseOptions(values: Partial<Values>, decimal: DecimalSeparator) {
  const issues: Issue[] = [];
  const lines = lineKeys(values);
  const positionsIn = (field: string) =>
    splitKeys(values[field])
      .map((key) => lines.indexOf(key))
      .filter((n) => n >= 0);
  function parse<T>(schema: z.ZodType<T>, field: string): T | undefined {
    const { data, error } = schema.safeParse(values[field] ?? '');
    for (const issue of error?.issues ?? []) issues.push({ ...issue, path: [field] });
    return data;
  }
  /** Returns a function that reports a spelling that it has had before. */
  const claimer = (keyOf: (text: string) => string) => {
    const taken = new Set<string>();
    return (field: string, texts: readonly string[]) => {
      const keys = new Set(texts.map(keyOf));
      if (!taken.isDisjointFrom(keys)) issues.push(customIssue(field, 'repeated'));
      for (const key of keys) taken.add(key);
    };
  };

  function parseValues(option: string, kind: OptionKind): OptionValueInput[] {
    const claim = claimer(valueKey);
    return splitKeys(values[optionField(option, 'values')]).flatMap((key) => {
      const field = (name: ValueField) => valueField(option, key, name);
      const isSet = (name: ValueField) => Boolean(values[field(name)]?.trim());
      if (!(['value', 'meaning', 'parts', 'isDefault'] as const).some(isSet)) return [];
      const before = issues.length;
      const entry = {
        value: parse(isSet('isDefault') ? VALUE.value : OptionName, field('value')) ?? '',
        aliases: parse(list(VALUE.aliases), field('aliases')),
        skus: parse(list(VALUE.skus), field('skus')),
        argument: parse(blankAsNull(OptionName), field('argument')),
        ...(kind === 'parts' && { parts: positionsIn(field('parts')) }),
        ...(kind === 'quantity' && {
          quantity: parse(amount(PartsPerProduct, WHOLE, decimal), field('meaning')),
        }),
        ...((kind === 'colour' || kind === 'material') &&
          (isSet('meaning') || isSet('isOwn')) && {
            [kind]: parse(blankAsNull(kind === 'colour' ? Colour : MaterialName), field('meaning')),
          }),
      };
      claim(field('value'), [entry.value, ...(entry.aliases ?? [])]);
      return issues.length > before ? [] : entry;
    });
  }

  const claim = claimer(nameKey);
  const targets: Target[] = [];
  const options = splitKeys(values[OPTIONS_FIELD]).flatMap((key): OptionInput[] => {
    const field = (name: OptionField) => optionField(key, name);
    const { kind, filament } = parsePurpose(values[field('kind')]);
    const name = parse(OptionName, field('name'));
    const aliases = parse(list(OptionInput.shape.aliases), field('aliases'));
    const parameter = parse(blankAsNull(OptionInput.shape.parameter.unwrap().unwrap()), field('parameter'));
    const parts = positionsIn(field(kind === 'parts' ? 'spare' : 'parts'));
    const blank: OptionValueInput[] = kind === 'text' && values[field('isOptional')] ? [{ value: '' }] : [];
    const listed = hasValues(kind) ? parseValues(key, kind) : blank;
    const target = { kind, filament, parts };
    if (targets.some((other) => setSameColour(other, target)))
      issues.push(customIssue(field('kind'), 'sameColour'));
    targets.push(target);
    if (
      kind === 'parts' &&
      !parameter &&
      listed.length > 0 &&
      ![target, ...listed].some((value) => value.parts?.length)
    )
      issues.push(customIssue(field('kind'), 'noChosenParts'));
    if (name === undefined) return [];
    claim(field('name'), [name, ...(aliases ?? [])]);
    return [{ name, aliases, parameter, ...target, values: listed }];
  });
  return { options, issues };
}
