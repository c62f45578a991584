import { expect, it } from 'vitest';
import { OptionsInput, toOption } from '#shared/domain/catalogue/option-input.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { addOption, optionField, parseOptions, storedOptionValues, valueField } from './option-values.ts';

const OPTIONS = OptionsInput.parse([
  {
    name: 'Size',
    aliases: ['Größe'],
    kind: 'parts',
    parts: [2],
    parameter: 'size',
    values: [
      { value: 'Small', aliases: ['1,5 cm'], parts: [0], argument: '15' },
      { value: '', skus: ['VASE-L'], parts: [1] },
    ],
  },
  {
    name: 'Rim',
    kind: 'colour',
    filament: 1,
    parts: [0, 1],
    values: [{ value: 'Red' }, { value: 'Ocean', colour: 'Blue' }, { value: 'Classic', colour: null }],
  },
  { name: 'Material', kind: 'material', values: [{ value: 'Outdoor', material: 'ASA' }] },
  { name: 'Pack', kind: 'quantity', values: [{ value: '10', quantity: 10 }] },
  { name: 'Name', kind: 'text', parts: [1] },
  { name: 'Back', kind: 'text', values: [{ value: '' }] },
  { name: 'Gift wrap', kind: 'nothing' },
]).map(toOption);

const stored = (changes: Values = {}) => ({ stored: '0,1,2', ...storedOptionValues(OPTIONS), ...changes });
const saved = (values: Values) => OptionsInput.parse(parseOptions(values, '.').options).map(toOption);
const faults = (values: Values) => parseOptions(values, '.').issues.map(({ path }) => path[0]);

it('saves options of every kind as they were', () => {
  expect(faults(stored())).toEqual([]);
  expect(saved(stored())).toEqual(OPTIONS);
});

it('follows the parts when one is removed', () => {
  const [size, rim] = saved(stored({ removed: '0' }));
  expect(size?.values.map(({ parts }) => parts)).toEqual([[], [0]]);
  expect(rim?.parts).toEqual([0]);
});

it('drops the blank values of a new option', () => {
  const added = addOption({}, 'Size', { kind: 'parts', filament: 0 });
  const values = { stored: '0', ...added, [valueField('n1', 'n2', 'value')]: 'Large' };
  expect(faults(values)).toEqual([optionField('n1', 'kind')]);
  expect(saved({ ...values, [valueField('n1', 'n2', 'parts')]: '0' })).toMatchObject([
    { parts: [0], values: [{ value: 'Large', parts: [0] }] },
  ]);
});

it.each([
  [optionField('4', 'name'), ' '],
  [optionField('4', 'name'), 'größe'],
  [valueField('1', '1', 'value'), 'red'],
  [valueField('2', '0', 'value'), ''],
  [valueField('3', '0', 'meaning'), ''],
  [valueField('3', '0', 'meaning'), '0'],
  [optionField('4', 'kind'), 'colour/1'],
])('shows the fault at %s if it is %j', (field, text) => {
  expect(faults(stored({ [field]: text }))).toEqual([field]);
});
