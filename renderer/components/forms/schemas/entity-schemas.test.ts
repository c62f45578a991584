import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import type { z } from 'zod';
import { CommandSchema } from '#shared/domain/commands.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { MATERIALS } from '#shared/domain/model.ts';
import { aFilament, aJob, aPrinter, aSpool } from '../../../test/support/records.ts';
import { filamentDefaults, jobDefaults, printerDefaults, spoolDefaults } from './defaults.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { formsOf } from '../../../test/support/forms.ts';
import type { Form } from '../../../test/support/forms.ts';
import { formatIssue } from '../format-issue.ts';
import { formatNumberInput } from '../format-input.ts';
import { materialValues } from './material-list.ts';
import { SCHEMAS } from './use-schemas.ts';

const schemas = SCHEMAS['.'];

/** Malformed and hostile input. */
const nasty = fc.constantFrom(
  '',
  '  ',
  '__proto__',
  'constructor',
  'a\u0000b',
  'a\u202eb',
  '\ud800',
  'NaN',
  '1e308',
  '-1',
  '<b>',
  'x'.repeat(2_000),
);
const usual = fc.constantFrom('Prusa', ' MK4S ', 'ﬁ İ', 'bracket.gcode', 'for Ada', '🧵');
const number = fc.oneof(
  fc.constantFrom('0', '120', '12,5', '100000', '100001', '0.001'),
  fc.double({ min: 0, max: 2e5, noNaN: true }).map((value) => value.toFixed(3)),
);

/** Valid values for fields that may also be empty. */
const GOOD: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(['widthMm', 'depthMm', 'heightMm', 'nozzleC', 'bedC'].map((name) => [name, ['250']])),
  moreHexes: ['#1a2B3c', '#ffffff, #000000'],
  densityMgPerCm3: ['1.24', '1,04'],
  hourlyRateCents: ['1.50', ''],
  powerWatts: ['120', ''],
  priceCents: ['24.90', '0'],
  nozzlesUm: ['0.4', '0.4, 0.6', '0,4; 0,6'],
  nozzleUm: ['0.4', '0,25'],
  ...Object.fromEntries(['dueAt', 'openedAt', 'driedAt'].map((name) => [name, ['2027-03-01T08:30']])),
  estimateSeconds: ['2:30', '0:05', '100:00'],
  emptyReelMg: ['210'],
  netMg: ['1000'],
  reorderBelowMg: ['500'],
};

function textFor(field: string): fc.Arbitrary<string> {
  const mostly = (good: fc.Arbitrary<string>) =>
    fc.oneof(
      { weight: 20, arbitrary: good },
      { weight: 1, arbitrary: nasty },
      { weight: 1, arbitrary: fc.string() },
    );
  if (['withReel', 'retry', 'colourRequired', 'autoDispatch'].includes(field))
    return fc.constantFrom('', 'yes');
  if (field === 'usageFrom') return fc.constantFrom('auto', 'prints', 'reports');
  if (field === 'tools' || field === 'tool') return fc.constant('0');
  if (field === 'to') return fc.constantFrom('', 'MK4S-1/1', 'a/b/64');
  if (field === 'material') return mostly(fc.constantFrom(...MATERIALS));
  if (field === 'hex') return mostly(fc.constantFrom('', '#1a2B3c', ' #ffffff '));
  const known = GOOD[field];
  if (known !== undefined) return mostly(fc.constantFrom('', ...known));
  if (
    ['slots', 'copies', 'count', 'priority', 'parts', 'badParts', 'partsPerPlate', 'plateIndex'].includes(
      field,
    )
  )
    return mostly(fc.constantFrom('1', '4'));
  if (field === 'diameterUm') return mostly(fc.constantFrom('1.75', '2,85'));
  return mostly(field.endsWith('Mg') || field.includes('used') ? number : usual);
}

const valuesOf = ({ fields }: Form) =>
  fc.record(Object.fromEntries(fields.map((field) => [field, textFor(field)] as const)));

describe.each(Object.entries(formsOf('.')))('%s form', (type, entry) => {
  it('only produces commands that the contract accepts unchanged', async () => {
    let accepted = 0;
    await fc.assert(
      fc.property(valuesOf(entry), (values) => {
        const parsed = entry.schema.safeParse(values);
        if (!parsed.success) return;
        accepted += 1;
        const command = entry.command(parsed.data as never);
        if (command.type !== 'batch' && !type.includes(' '))
          expect(type).toContain(command.type.split('.')[0]);
        const validated = CommandSchema.safeParse(command);
        expect(validated.error).toBeUndefined();
        // The form has already trimmed everything, so the contract only adds defaults.
        expect(validated.data).toMatchObject(command);
        // The command survives a JSON round trip.
        expect(CommandSchema.parse(JSON.parse(JSON.stringify(command)))).toEqual(validated.data);
      }),
      { numRuns: 500 },
    );
    expect(accepted).toBeGreaterThan(5);
  });

  it('reports every issue on one of its fields, as a full sentence', async () => {
    await fc.assert(
      fc.property(valuesOf(entry), (values) => {
        for (const issue of entry.schema.safeParse(values).error?.issues ?? []) {
          if (values.of === 'neither') return;
          expect(entry.fields).toContain(issue.path[0]);
          expect(formatIssue(ENGLISH, issue, String(issue.path[0]))).not.toBe('Check what you entered here.');
        }
      }),
      { numRuns: fuzzRuns(300) },
    );
  });
});

describe('unusual text', () => {
  const UNUSUAL_TEXT = {
    '300 characters': 'x'.repeat(300),
    'right-to-left text': 'שלום עולם',
    'emoji sequences': '👩🏽‍🚀🧵',
    'HTML markup': '<img src=x onerror=alert(1)>',
    'template syntax': '{{7*7}} ${7*7}',
    'a control character': 'a\u0000b',
    'a bidi override': 'a\u202eb',
    'a lone surrogate': 'a\ud800',
  } as const;
  // Selects and checkboxes.
  const NON_TEXT_FIELDS = new Set(['withReel', 'retry', 'to', 'tools', 'printer', 'spool', 'filament']);

  describe.each(Object.entries(formsOf('.')))('%s form', (_type, { fields, schema }) => {
    it.each(Object.entries(UNUSUAL_TEXT))(
      '%s: every field preserves it or reports an error',
      (_what, typed) => {
        for (const name of fields.filter((entry) => !NON_TEXT_FIELDS.has(entry)))
          for (const kind of [
            { filament: '', withReel: 'yes' },
            { filament: 'F-1', withReel: '' },
          ]) {
            const parsed = schema.safeParse({
              ...Object.fromEntries(fields.map((field) => [field, ''])),
              ...kind,
              [name]: typed,
            });
            const fieldIssues = parsed.error?.issues.filter(({ path }) => path[0] === name) ?? [];
            const fieldResult =
              fieldIssues.length === 0 ? fieldOf(schema, name, kind)?.safeParse(typed) : undefined;
            // Materials are stored in upper case. Lists are split at commas, but these inputs have none.
            if (fieldResult?.success)
              expect(JSON.stringify(fieldResult.data).toLowerCase()).toContain(
                JSON.stringify(typed).toLowerCase().slice(1, -1),
              );
            for (const issue of fieldIssues)
              expect(formatIssue(ENGLISH, issue, name)).not.toBe('Check what you entered here.');
          }
      },
    );
  });

  /** Finds a field's schema, unwrapping pipes and unions. */
  function fieldOf(
    schema: unknown,
    name: string,
    kind: Readonly<Record<string, string>>,
  ): z.ZodType | undefined {
    const { def } = schema as {
      def: {
        type: string;
        in?: z.ZodType;
        out?: unknown;
        left?: unknown;
        options?: unknown[];
        shape?: Record<string, z.ZodType>;
      };
    };
    if (def.type === 'pipe') return fieldOf(def.in?.def.type === 'transform' ? def.out : def.in, name, kind);
    if (def.type === 'intersection') return fieldOf(def.left, name, kind);
    if (def.type === 'union') return fieldOf(def.options?.[kind.filament === '' ? 1 : 0], name, kind);
    return def.shape?.[name];
  }
});

describe('parity with the contract', () => {
  const text = fc.string({ maxLength: 60, unit: 'grapheme' });
  const mg = fc.integer({ min: 1, max: 100_000_000 });

  it('the printer form accepts exactly what the contract accepts', async () => {
    await fc.assert(
      fc.property(fc.record({ id: text, maker: text, model: text, note: text }), (fields) => {
        const command = CommandSchema.safeParse({ type: 'printer.create', ...fields });
        expect(schemas.printerCreate.safeParse({ ...printerDefaults('.', null), ...fields }).success).toBe(
          command.success || (fields.id.trim() === '' && acceptedWithoutId(fields)),
        );
      }),
    );
    function acceptedWithoutId({ id: _, ...rest }: Record<string, string>) {
      return CommandSchema.safeParse({ type: 'printer.create', ...rest }).success;
    }
  });

  it('the job form can express any weight to the milligram', async () => {
    await fc.assert(
      fc.property(mg, (weightMg) => {
        const typed = {
          ...jobDefaults('.', null),
          id: '',
          file: 'a.gcode',
          weightMg: formatNumberInput(weightMg, '.', 1_000),
        };
        expect(schemas.jobCreate.parse({ ...typed, spool: 'S-1' }).materials).toMatchObject([{ weightMg }]);
      }),
    );
  });
});

describe('edit forms', () => {
  it.each([
    ['printer', 'printerEdit', aPrinter, printerDefaults],
    ['filament', 'filamentEdit', aFilament, filamentDefaults],
    ['spool', 'spoolEdit', aSpool, spoolDefaults],
    ['job', 'jobEdit', aJob, jobDefaults],
  ] as const)('round-trip a %s with either decimal separator', (kind, schema, make, defaults) => {
    const details = {
      slots: 5,
      nozzlesUm: [250, 400],
      widthMm: 360,
      tags: ['a', 'b'],
      moreHexes: ['#00ff00'],
      densityMgPerCm3: 1_240,
      diameterUm: 2_850,
      priceCents: 2_490,
      nozzleC: 215,
      emptyReelMg: 186_500,
      reorderBelowMg: 500_000,
      lot: 'L7',
      plate: 'PEI',
      copies: 5,
      priority: -9,
      dueAt: Date.UTC(2027, 2, 1, 8, 30),
      openedAt: new Date(2026, 11, 24, 18, 0).getTime(),
      estimateSeconds: 9_000,
      nozzleUm: 600,
      heightMm: 90,
    };
    for (const fields of [{}, details]) {
      // A printer's materials are names; a job's are covered below.
      const given: object = kind === 'printer' ? { ...fields, materials: ['PLA', 'PA'] } : fields;
      const record = make(given);
      for (const decimal of ['.', ','] as const) {
        const body = SCHEMAS[decimal][schema].parse(defaults(decimal, record as never)) as object;
        expect(record).toMatchObject(body);
      }
    }
  });
});

describe('job form', () => {
  const typed = { ...jobDefaults('.', null), id: '', file: 'a.gcode', weightMg: '5' };

  it('requires a material if no spool is selected', () => {
    const { error } = schemas.jobCreate.safeParse(typed);
    expect(error?.issues).toMatchObject([{ path: ['material'], params: { reason: 'empty' } }]);
    expect(schemas.jobCreate.parse({ ...typed, material: 'petg', colour: ' Teal ' })).toMatchObject({
      printer: null,
      materials: [{ spool: null, material: 'PETG', colour: 'Teal', colourRequired: true }],
    });
  });

  it('drops material and colour if a spool is selected', () => {
    const named = schemas.jobCreate.parse({ ...typed, spool: 'S-1', material: 'PETG', colour: 'Teal' });
    expect(named.materials).toMatchObject([{ spool: 'S-1', material: null, colour: null }]);
  });

  const materials = [
    { tool: 1, material: 'PLA', colour: '#ff0000', colourRequired: false, weightMg: 80_500, spool: null },
    { tool: 3, material: null, colour: null, colourRequired: false, weightMg: 20_000, spool: 'S-1' },
  ];

  it('round-trips several materials and ignores a removed row', () => {
    const values = { ...typed, weightMg: 'removed', ...materialValues(materials, ',') };
    expect(SCHEMAS[','].jobCreate.parse(values).materials).toEqual(materials);
  });

  it('reports the issues of all rows together with those of other fields', () => {
    const wrong = { file: '', tool1_material: '', tool3_weightMg: '0' };
    const { error } = schemas.jobCreate.safeParse({ ...typed, ...materialValues(materials, '.'), ...wrong });
    expect(error?.issues.map(({ path }) => path[0])).toEqual(Object.keys(wrong));
  });
});

describe('spool form', () => {
  const amounts = {
    ...spoolDefaults('.', null),
    totalMg: '1000',
    remainingMg: '',
    id: '',
    location: '',
    count: '1',
  };
  const emptyProduct = { maker: '', material: 'PLA', colour: '', hex: '' };
  const make = (values: object): CommandInput => ({
    type: 'spool.create',
    ...schemas.spoolCreate.parse(values),
  });

  it('defaults to a full spool', () => {
    const command = make({ filament: 'F-1', ...emptyProduct, ...amounts });
    expect(command).toMatchObject({ filament: { id: 'F-1' }, totalMg: 1_000_000, remainingMg: 1_000_000 });
  });

  it('accepts optional opened and dried dates', () => {
    const withDates = { ...amounts, openedAt: '2027-03-01T08:30', driedAt: '' };
    expect(make({ filament: 'F-1', ...emptyProduct, ...withDates })).toMatchObject({
      openedAt: new Date(2027, 2, 1, 8, 30).getTime(),
      driedAt: null,
    });
  });

  it('accepts any material', () => {
    const command = make({ filament: '', ...emptyProduct, material: 'pp-gf30', colour: 'Grey', ...amounts });
    expect(command).toMatchObject({ filament: { product: { material: 'PP-GF30' } } });
  });

  it('treats a remaining weight of 0 as empty', () => {
    expect(make({ filament: 'F-1', ...amounts, remainingMg: '0' })).toMatchObject({
      remainingMg: 0,
    });
  });

  it('gives a new filament the price of its first spool', () => {
    const command = make({ filament: '', ...emptyProduct, colour: 'Red', ...amounts, priceCents: '24.90' });
    expect(command).toMatchObject({
      priceCents: 2_490,
      filament: { product: { maker: '', material: 'PLA', colour: 'Red', hex: null, priceCents: 2_490 } },
    });
  });

  it('ignores the new-filament fields when using an existing one', () => {
    const values = { filament: 'F-1', ...emptyProduct, hex: 'no colour', ...amounts };
    expect(schemas.spoolCreate.safeParse(values).success).toBe(true);
  });
});
