/** Any file is either imported correctly or rejected with a position and a reason. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '../testing/depth.ts';
import { FILE_KINDS, type FileKind, type FileNote } from '../contract/import-export.ts';
import { MAX_ROWS } from '../contract/import-limits.ts';
import { MAX_CHANGE_BYTES } from '../contract/limits.ts';
import { MAX_BATCH, MAX_BATCH_SPOOLS } from '../domain/commands.ts';
import {
  batchBytes,
  batchBytesSteps,
  planFileSteps,
  detectKindSteps,
  MAX_JSON_BYTES,
} from './import-file.ts';
import { drain } from '../domain/steps.ts';
import { shop } from './testing/small-shop.ts';
import { MAX_ERRORS } from './limits.ts';

const plan = (kind: FileKind, text: string) => drain(planFileSteps(kind, text, shop()));

describe('accepts', () => {
  const note = (text: string) => `Material,Colour,Note\nPLA,Green,${text}\n`;
  it.each<[string, FileKind, string, object]>([
    ['a formula as plain text', 'filament', note("=cmd|' /C calc'!A0"), { note: "=cmd|' /C calc'!A0" }],
    ['an escaped formula, which it unescapes', 'filament', note("'=1+1"), { note: '=1+1' }],
    ['UTF-8 with a byte order mark', 'filament', `\uFEFF${note('grün')}`, { material: 'PLA', note: 'grün' }],
    [
      'semicolons with decimal commas',
      'filament',
      'Material;Colour;Density\nPLA;x;1,24\n',
      { densityMgPerCm3: 1_240 },
    ],
    ['tabs', 'filament', 'Material\tColour\nPLA\tx, y\n', { colour: 'x, y' }],
    ['CR line endings', 'filament', 'Material,Colour\rPLA,x\r', { colour: 'x' }],
    ['a cell with a trailing line break', 'printers', 'Maker,Model\n"a\n",b\n', { maker: 'a' }],
    ['characters outside the BMP', 'filament', note('🧵'), { note: '🧵' }],
    [
      'the maximum number of copies',
      'jobs',
      'File,Weight,Spool,Copies\nc,0.01,S1,10000\n',
      { copies: 10_000 },
    ],
    [
      'the latest allowed date',
      'jobs',
      'File,Weight,Spool,Due\nc,1,S1,2199-12-31\n',
      { dueAt: 7_258_118_399_999 },
    ],
    [
      'Object.prototype property names',
      'filament',
      'Material,Colour,__proto__\nPLA,constructor,x\n',
      { colour: 'constructor' },
    ],
  ])('%s', (_name, kind, text, command) => {
    const { errors, commands } = plan(kind, text);
    expect([errors, commands]).toMatchObject([[], [command]]);
  });
});

describe('rejects, with a position and reason,', () => {
  const cell = (header: string, text: string) => `Material,Colour,${header}\nPLA,Green,${text}\n`;
  const at = (line: number, character: number, column: string | null) => ({ line, character, column });
  it.each<[string, FileKind, string, object, RegExp]>([
    ['a NUL', 'filament', cell('Note', 'a\0b'), at(2, 12, '12'), /NUL/],
    ['a control character', 'filament', cell('Note', 'a\u0007b'), at(2, 11, 'Note'), /control characters/],
    [
      'a bidirectional override',
      'filament',
      cell('Note', 'a\u202eb'),
      at(2, 11, 'Note'),
      /control characters/,
    ],
    ['an unclosed quote', 'filament', cell('Note', '"a'), at(2, 11, '11'), /Missing closing quote/],
    [
      'a quote in the middle of a cell',
      'filament',
      cell('Note', 'a"b"'),
      at(2, 12, '12'),
      /quote in an unquoted cell/,
    ],
    [
      'a 1 MB cell',
      'filament',
      cell('Note', 'x'.repeat(1_000_000)),
      at(2, 11, '11'),
      /exceeds the limit of 524288/,
    ],
    ['a long cell', 'filament', cell('Note', 'x'.repeat(20_000)), at(2, 11, 'Note'), /limit is 16384/],
    ['a 1 MB header', 'filament', `${'x'.repeat(1_000_000)}\n`, at(1, 1, '1'), /exceeds the limit of 524288/],
    ['a duplicate header', 'filament', 'Material,Colour,Note,note\n', at(1, 22, 'note'), /duplicate column/],
    [
      'a column under two names',
      'filament',
      'Material,Colour,Color\n',
      at(1, 17, 'Color'),
      /duplicate column/,
    ],
    [
      'an extra cell',
      'filament',
      'Material,Colour\nPLA,x,y\n',
      at(2, 7, null),
      /3 cells, but the header has 2/,
    ],
    ['an invalid colour', 'filament', cell('Hex', '#GGG'), at(2, 11, 'Hex'), /must be a colour like #1a2b3c/],
    ['a density of zero', 'filament', cell('Density', '0'), at(2, 11, 'Density (g/cm³)'), /at least 100 mg/],
    ['an ambiguous number', 'filament', cell('Price', '"1,234"'), at(2, 11, 'Price'), /ambiguous/],
    ['a number with an exponent', 'filament', cell('Price', '1e9'), at(2, 11, 'Price'), /is not a number/],
    ['a huge number', 'filament', cell('Price', '9'.repeat(400)), at(2, 11, 'Price'), /too large/],
    [
      'the year 9999',
      'jobs',
      'File,Weight,Spool,Due\nc,1,S1,9999-12-31\n',
      at(2, 8, 'Due (UTC)'),
      /before the year 2200/,
    ],
    [
      'a billion copies',
      'jobs',
      'File,Weight,Spool,Copies\nc,1,S1,1000000000\n',
      at(2, 8, 'Copies'),
      /at most 10000/,
    ],
    [
      'an invalid cell after a multi-line cell',
      'filament',
      'Material,Colour,Shelf,Hex\nPLA,x,"a\nb",red\n',
      at(3, 4, 'Hex'),
      /must be a colour/,
    ],
    ['a reserved id', 'filament', 'ID,Material,Colour\n__proto__,PLA,x\n', at(2, 1, 'ID'), /reserved word/],
  ])('%s', (_name, kind, text, position, pattern) => {
    const { errors, commands } = plan(kind, text);
    expect(commands).toEqual([]);
    expect(errors[0]).toMatchObject(position);
    expect(errors[0]?.message).toMatch(pattern);
  });
});

describe('import size limits', () => {
  const onlyMessage = (errors: readonly FileNote[]) => (errors.length === 1 ? errors[0]?.message : errors);

  it('suggests a split size if there are too many changes', () => {
    const rows = Array.from({ length: MAX_BATCH + 1 }, (_, n) => `P${n},a,b,yes`).join('\n');
    expect(onlyMessage(plan('printers', `ID,Maker,Model\n${rows.replaceAll(',yes', '')}\n`).errors)).toMatch(
      /\(1000 changes\)\. Split it into parts of 1000 rows, each with the header row/,
    );
    // Each row needs two commands: create, and start maintenance.
    const twice = rows.split('\n').slice(0, 600).join('\n');
    expect(onlyMessage(plan('printers', `ID,Maker,Model,Maintenance\n${twice}\n`).errors)).toMatch(
      /parts of 500 rows/,
    );
  });

  it('suggests a split size if there are too many bytes', () => {
    const rows = Array.from({ length: 900 }, (_, n) => `PLA,C${n},${'ü'.repeat(500)}`).join('\n');
    const attempt = onlyMessage(plan('filament', `Material,Colour,Note\n${rows}\n`).errors);
    expect(attempt).toMatch(/exceeds the limit for one import \(600 KB of changes\)\. Split it/);
    const [, parts = ''] = /parts of (\d+) rows/.exec(JSON.stringify(attempt)) ?? [];
    const fitting = rows.split('\n').slice(0, Number(parts)).join('\n');
    const { errors, commands } = plan('filament', `Material,Colour,Note\n${fitting}\n`);
    expect(errors).toEqual([]);
    expect(batchBytes(commands)).toBeLessThanOrEqual(MAX_CHANGE_BYTES);
    expect(batchBytes(commands)).toBeGreaterThan(MAX_CHANGE_BYTES * 0.8);
  });

  it.each([0, 1, 50, 51, 1_000])('measures %i commands incrementally and exactly', (count) => {
    const rows = Array.from({ length: count }, (_, n) => `PLA,Grün ${n}\n`);
    const { commands } = plan('filament', `Material,Colour\n${rows.join('')}`);
    expect(commands).toHaveLength(count);
    expect(drain(batchBytesSteps(commands))).toBe(batchBytes(commands));
    expect([...batchBytesSteps(commands)].length).toBeGreaterThanOrEqual(count / 50 - 1);
  });

  it('suggests removing unchanged rows if there are too many rows', () => {
    const rows = 'PLA,Red,1\n'.repeat(MAX_ROWS + 1);
    expect(onlyMessage(plan('spools', `Material,Colour,Total\n${rows}`).errors)).toMatch(
      /Remove unchanged rows/,
    );
  });

  it('limits JSON by record count and by size', () => {
    const filaments = Array.from({ length: MAX_BATCH + 1 }, (_, id) => ({
      id,
      name: `C${id}`,
      material: 'PLA',
      diameter: 1.75,
    }));
    expect(onlyMessage(plan('spoolman', JSON.stringify({ filaments })).errors)).toMatch(
      /parts of 1000 records/,
    );
    const long = `{"spools":"${'x'.repeat(MAX_JSON_BYTES)}"}`;
    expect(onlyMessage(plan('spoolman', long).errors)).toMatch(/larger than 6 MB/);
    expect(drain(detectKindSteps(long))).toMatchObject({
      kind: null,
      message: expect.stringMatching(/larger than 6 MB/) as string,
    });
  });

  it('merges identical spools to stay within the command limit', () => {
    const { errors, commands, creates } = plan('spools', `Filament,Total\n${'F1,1000\n'.repeat(1_700)}`);
    expect(errors).toEqual([]);
    expect(commands).toMatchObject([{ count: 500 }, { count: 500 }, { count: 500 }, { count: 200 }]);
    expect(new Set(creates.map(({ id }) => id)).size).toBe(1_700);
  });
});

describe('a malicious file', () => {
  const attempt = (kind: FileKind, text: string) => {
    const start = process.cpuUsage();
    const { errors, commands } = plan(kind, text);
    const { user } = process.cpuUsage(start);
    expect(commands).toEqual([]);
    return { errors, seconds: user / 1e6 };
  };

  it('is abandoned after too many errors', () => {
    const rows = attempt('printers', `ID\n${'a\n'.repeat(400_000)}`);
    expect(rows.errors.length).toBeLessThan(MAX_ERRORS + 10);
    expect(rows.errors.map(({ message }) => message)).toContainEqual(
      expect.stringMatching(/the rest of the file was not checked/),
    );
    const records = attempt('spoolman', `[${'{},'.repeat(400_000)}{}]`);
    expect(records.errors.length).toBeLessThan(MAX_ERRORS + 10);
  });

  it.each([
    ['a very long number', 'spools', `Filament,Total\nF1,0.${'0'.repeat(16_000)}1\n`, /is too large/],
    [
      'a 4 MB cell',
      'printers',
      `ID,Maker,Model,Tags\nP1,a,b,${'x'.repeat(4_000_000)}\n`,
      /exceeds the limit of 524288/,
    ],
    [
      'millions of cells',
      'spools',
      `Filament,Total\n${','.repeat(4_000_000)}`,
      /exceeds the limit of 524288/,
    ],
    [
      'millions of quotes',
      'spools',
      `Filament,Total\n"${'""'.repeat(2_000_000)}"`,
      /exceeds the limit of 524288/,
    ],
    [
      'thousands of columns',
      'printers',
      `ID,${Array.from({ length: 5_000 }, (_, n) => `c${n}`).join()}\n1,2\n`,
      /5001 columns; the limit is 200/,
    ],
  ] as const)('is rejected quickly, with a position, if it has %s', (_what, kind, text, pattern) => {
    const { errors, seconds } = attempt(kind, text);
    expect(errors.map(({ message }) => message)).toEqual([expect.stringMatching(pattern)]);
    expect(errors[0]).toMatchObject({ line: kind === 'printers' && /columns/.test(pattern.source) ? 1 : 2 });
    // A quadratic implementation takes many seconds on each of these.
    expect(seconds).toBeLessThan(3);
  });

  it.each([
    ['deeply nested objects', `${'{"a":'.repeat(40)}1${'}'.repeat(40)}`],
    ['deeply nested filaments', `${'{"filament":'.repeat(40)}1${'}'.repeat(40)}`],
    ['a key with thousands of segments', JSON.stringify({ ['filament.'.repeat(20_000)]: 1 })],
    [
      'a dotted key that points into a string',
      JSON.stringify({ filament: 'x'.repeat(1_000_000), 'filament.id': 1 }),
    ],
  ])('is rejected quickly if a Spoolman record has %s', (_what, record) => {
    const { errors, seconds } = attempt('spoolman', `[${record}]`);
    expect(errors[0]?.path).toMatch(/^\[0\]/);
    expect(seconds).toBeLessThan(3);
  });

  it('has long keys truncated in error paths', () => {
    const { errors } = attempt('original', JSON.stringify({ jobs: { ['k'.repeat(1_000_000)]: {} } }));
    expect(errors[0]?.path).toMatch(/^jobs.{60,100}$/);
  });

  it('is not parsed if it is JSON with too many values', () => {
    const text = `[${'{},'.repeat(200_000)}{}]`;
    expect(plan('spoolman', text).errors).toMatchObject([{ reason: { code: 'tooManyValues' } }]);
    expect(drain(detectKindSteps(text))).toMatchObject({ kind: null, reason: { code: 'tooManyValues' } });
  });

  it('cannot block the event loop with blank lines', () => {
    const lines = 50_000;
    const steps = planFileSteps('printers', `ID,Maker,Model\n${'\n'.repeat(lines)}`, shop());
    let yields = 0;
    while (steps.next().done !== true) yields += 1;
    expect(yields).toBeGreaterThanOrEqual(lines);
  });

  it('cannot exceed the spool limit of a batch', () => {
    const { errors } = plan('spools', `Filament,Total\n${'F1,1000\n'.repeat(MAX_BATCH_SPOOLS + 1)}`);
    expect(errors[0]?.message).toMatch(/\(2000 spools\)\. Split it into parts of 2000 rows/);
  });
});

it('arbitrary text produces commands or error messages, never both', async () => {
  const tokens = fc.constantFrom(
    'ID',
    'Material',
    'Colour',
    'Total',
    ',',
    ';',
    '\t',
    '\n',
    '\r\n',
    '"',
    '""',
    '\0',
    '=',
    '1',
    'PLA',
    'F1',
    '{',
    '}',
    '[',
    ']',
    ':',
    '"spools"',
    '"filaments"',
    '"printers"',
    '"id"',
    'null',
    '\uFEFF',
    'ü',
  );
  const text = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 200 }),
    fc.array(tokens, { maxLength: 40 }).map((parts) => parts.join('')),
    fc.json(),
  );
  await fc.assert(
    fc.property(text, fc.constantFrom(...FILE_KINDS), (file, kind) => {
      const { errors, commands } = plan(kind, file);
      if (errors.length > 0) expect(commands).toEqual([]);
      for (const { message } of errors) expect(message).not.toBe('');
      const detected = drain(detectKindSteps(file));
      expect(detected.kind === null ? detected.message : detected.kind).not.toBe('');
    }),
    { numRuns: fuzzRuns(500) },
  );
});
