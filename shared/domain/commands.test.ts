/** Command validation, which keeps malformed commands out of the log. */
import { describe, expect, it } from 'vitest';
import { CommandSchema } from './commands.ts';
import { MAX_MG } from './quantities.ts';

const job = {
  type: 'job.create',
  id: 'J-1',
  printer: 'MK4-1',
  spool: 'S-1',
  file: 'bracket.gcode',
  weightMg: 12_500,
  note: '',
};
const spool = {
  type: 'spool.create',
  id: 'S-1',
  filament: { id: 'F-1' },
  totalMg: 1_000_000,
  remainingMg: 1_000_000,
  note: '',
};
const filament = {
  type: 'filament.create',
  id: 'F-1',
  maker: 'eSun',
  material: 'PLA',
  colour: 'Red',
  hex: null,
};
const printer = { type: 'printer.create', id: 'MK4-1', maker: 'Prusa', model: 'MK4S', note: '' };
const samples: readonly Readonly<Record<string, unknown>>[] = [job, spool, filament, printer];

const isValid = (value: unknown) => CommandSchema.safeParse(value).success;
const errorsFor = (value: unknown) =>
  CommandSchema.safeParse(value).error?.issues.map(({ message }) => message);

it('preserves the fields of valid commands', () => {
  for (const sample of samples) expect(CommandSchema.parse(sample)).toMatchObject(sample);
});

describe('required fields', () => {
  const optional = ['id', 'note', 'maker', 'hex', 'printer', 'spool', 'file', 'weightMg'];
  const required = samples.flatMap((sample) =>
    Object.keys(sample)
      .filter((field) => !optional.includes(field) || (sample === printer && field === 'maker'))
      .map((field) => [String(sample['type']), field, sample] as const),
  );

  it.each(required)('%s rejects a missing or mistyped %s', (_type, field, sample) => {
    for (const value of [undefined, null, true, [], {}, () => 1]) {
      expect(isValid({ ...sample, [field]: value })).toBe(false);
    }
  });
});

describe('text fields', () => {
  const invalid: readonly (readonly [string, string])[] = [
    ['empty', ''],
    ['blank', ' \t '],
    ['a NUL inside', 'a\u0000b'],
    ['a line break inside', 'a\nb'],
    ['DEL', 'a\u007fb'],
    ['a C1 control', 'a\u0085b'],
    ['a line separator inside', 'a\u2028b'],
    ['a bidirectional override', 'a\u202egpj.exe'],
    ['a lone high surrogate', 'a\ud83d'],
    ['a lone low surrogate', '\udc00a'],
  ];
  it.each(invalid)('reject invalid input: %s', (_what, text) => {
    expect(isValid({ ...job, id: text })).toBe(false);
    expect(isValid({ ...job, file: text })).toBe(false);
    expect(isValid({ ...filament, colour: text })).toBe(false);
    expect(isValid({ ...printer, model: text })).toBe(false);
    expect(isValid({ ...printer, note: `x${text}x` })).toBe(text === '');
  });

  it('are trimmed and accept any script', () => {
    expect(CommandSchema.parse({ ...job, id: '  Kö-1 🧵 ' })).toMatchObject({ id: 'Kö-1 🧵' });
  });

  it('have a maximum length', () => {
    const limits = [
      [job, 'id', 64],
      [job, 'file', 1024],
      [job, 'note', 500],
      [filament, 'maker', 80],
      [filament, 'colour', 80],
      [printer, 'model', 80],
    ] as const;
    for (const [sample, field, limit] of limits) {
      expect(isValid({ ...sample, [field]: 'x'.repeat(limit) })).toBe(true);
      expect(errorsFor({ ...sample, [field]: 'x'.repeat(limit + 1) })).toEqual([
        `must be at most ${limit} characters`,
      ]);
    }
  });

  it.each(['__proto__', 'constructor', 'prototype'])('reject %s as an id', (id) => {
    expect(errorsFor({ ...job, id })).toEqual(['is a reserved word']);
    expect(isValid({ ...job, printer: id })).toBe(false);
    expect(isValid({ ...spool, filament: { id } })).toBe(false);
  });
});

describe('weights', () => {
  const invalid = [
    -1,
    -500_000,
    0.5,
    Number.NaN,
    Infinity,
    -Infinity,
    1e308,
    MAX_MG + 1,
    2 ** 53,
    '12',
    12n,
    null,
  ];
  it.each(invalid)('cannot be %s', (weight) => {
    expect(isValid({ ...job, weightMg: weight })).toBe(false);
    expect(isValid({ ...spool, totalMg: weight })).toBe(false);
    expect(isValid({ ...spool, remainingMg: weight })).toBe(false);
    expect(isValid({ type: 'spool.weigh', id: 'S-1', remainingMg: weight })).toBe(false);
  });

  it('may be zero for a weighing, but not for a new job or spool', () => {
    expect(isValid({ type: 'spool.weigh', id: 'S-1', remainingMg: 0 })).toBe(true);
    expect(errorsFor({ ...job, weightMg: 0 })).toEqual(['must be more than 0']);
    expect(errorsFor({ ...spool, totalMg: 0 })).toEqual(['must be more than 0']);
    expect(isValid({ ...job, weightMg: MAX_MG })).toBe(true);
  });
});

describe('products', () => {
  it('accept any non-blank material and convert it to upper case', () => {
    expect(CommandSchema.parse({ ...filament, material: ' pla+ ' })).toMatchObject({ material: 'PLA+' });
    const longest = CommandSchema.parse({ ...filament, material: 'ß'.repeat(20) });
    expect(CommandSchema.parse(longest)).toEqual(longest);
    expect(isValid({ ...filament, material: 'ß'.repeat(21) })).toBe(false);
    for (const material of ['', ' ', 'a\nb', 'x'.repeat(41)])
      expect(isValid({ ...filament, material })).toBe(false);
  });

  it('reject invalid colours, densities and amounts', () => {
    const invalid: Record<string, unknown>[] = [
      { hex: '#GGG' },
      { hex: '#12345' },
      { moreHexes: ['red'] },
      { moreHexes: Array<string>(8).fill('#aabbcc') },
      { densityMgPerCm3: 0 },
      { densityMgPerCm3: 1.24 },
      { diameterUm: 17_500 },
      { priceCents: -1 },
      { nozzleC: 900 },
    ];
    for (const fields of invalid) expect(isValid({ ...filament, ...fields })).toBe(false);
  });

  it('require hex colours of the form #1a2b3c', () => {
    expect(CommandSchema.parse({ ...filament, hex: '#AABBCC' })).toMatchObject({ hex: '#aabbcc' });
    for (const hex of ['red', '#abc', '#aabbccdd', '#gggggg', '#aabbcc\n']) {
      expect(isValid({ ...filament, hex })).toBe(false);
    }
  });
});

describe('rejects non-commands', () => {
  const nonCommands: readonly unknown[] = [
    undefined,
    null,
    0,
    '',
    'job.start',
    [],
    [job],
    {},
    { type: null },
  ];
  it.each(nonCommands)('%j', (value) => expect(isValid(value)).toBe(false));
  it.each(['__proto__', 'constructor', 'toString', 'job', 'job.explode', 'JOB.START', ''])(
    'type %j',
    (type) => expect(isValid({ ...job, type })).toBe(false),
  );
});

it('drops unknown fields, including prototype pollution attempts', () => {
  const text =
    '{"type":"job.start","id":"J-1","retired":true,"__proto__":{"polluted":1},"constructor":{"x":1}}';
  const command: object = CommandSchema.parse(JSON.parse(text));
  expect(Object.keys(command).sort()).toEqual(['anyway', 'cleared', 'id', 'type']);
  expect(Object.getPrototypeOf(command)).toBe(Object.prototype);
  expect('polluted' in {}).toBe(false);
});
