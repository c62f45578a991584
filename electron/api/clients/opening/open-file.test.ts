import { strToU8, unzipSync, zipSync } from 'fflate';
import { type CellValue, writeXlsx, type WriteSheet } from 'hucre';
import { describe, expect, it } from 'vitest';
import type { FileKind } from '#shared/contract/import-export.ts';
import { drain } from '#shared/domain/steps.ts';
import { planFileSteps } from '#shared/transfer/import-file.ts';
import { shop } from '#shared/transfer/testing/small-shop.ts';
import { openFile } from './open-file.ts';
import { readWorkbook } from './workbook.ts';

describe('text', () => {
  it.each([
    'Farbe\nGrün',
    'Material;Farbe\r\nPLA;Weiß\r\n',
    'ID,Note\nS1,Café',
    'Bed (°C)\n60\n',
    'ID\nS1\n',
  ])('reads %j in each encoding', async (content) => {
    const marked = `\uFEFF${content}`;
    for (const bytes of [
      Buffer.from(content),
      Buffer.from(marked),
      Buffer.from(content, 'latin1'),
      Buffer.from(marked, 'utf16le'),
      Buffer.from(marked, 'utf16le').swap16(),
    ])
      expect(await openFile(bytes)).toEqual({ content });
  });

  it('finds the only euro sign of a long Windows-1252 file', async () => {
    const rows = 'PLA,Red\n'.repeat(40_000);
    expect(await openFile(Buffer.from(`${rows}20 \x80\n`, 'latin1'))).toEqual({ content: `${rows}20 €\n` });
  });

  it.each([
    ['empty', []],
    ['notText', [0x89, 0x50, 0x4e, 0x47, 0, 1]],
    ['notWorkbook', [0xd0, 0xcf, 0x11, 0xe0]],
  ])('refuses a file as %s', async (code, bytes) => {
    expect(await openFile(Uint8Array.from(bytes))).toMatchObject({ error: { reason: { code } } });
  });
});

/** A workbook whose only sheet has the given XML as its second row. */
async function withRow(header: string[], cells: string, numFmt = 'General') {
  const styled = new Map([['0,0', { value: header[0], style: { numFmt } }]]);
  const parts = unzipSync(await writeXlsx({ sheets: [{ name: 'A', rows: [header], cells: styled }] }));
  const path = 'xl/worksheets/sheet1.xml';
  const xml = Buffer.from(parts[path]!).toString().replace('</sheetData>', `<row r="2">${cells}</row>$&`);
  return zipSync({ ...parts, [path]: strToU8(xml) });
}

async function plan(kind: FileKind, bytes: Uint8Array, sheet?: string) {
  const read = await readWorkbook(bytes, sheet);
  if ('issue' in read) throw new Error(read.issue.code);
  return drain(planFileSteps(kind, read.content, shop()));
}

describe('a workbook', () => {
  const SPOOLS: CellValue[][] = [
    ['Our spools'],
    [],
    ['Maker', 'Material', 'Colour', 'Weight', 'Remaining', 'Price', 'Opened'],
    ['Acme', 'PLA', 'Grün', 1, 0.1 + 0.2, 2.625, new Date('2026-03-04')],
    [],
    [null, 'ASA', 'Grey', 2.125, '0,75 kg'],
    ['Total', null, null, 3.125],
  ];
  const merges = [{ startRow: 3, endRow: 5, startCol: 0, endCol: 0 }];
  const spools: WriteSheet = { name: 'Spools', rows: SPOOLS, merges };

  it('gives its numbers, dates and merged cells, and ignores empty and hidden sheets', async () => {
    const sheets = [{ name: 'Empty', rows: [] }, { name: 'Lists', rows: [['PLA']], hidden: true }, spools];
    expect(await plan('spools', await writeXlsx({ sheets }))).toMatchObject({
      errors: [],
      creates: [{ line: 4 }, { line: 6 }],
      commands: [
        { totalMg: 1_000_000, remainingMg: 300_000, priceCents: 263, openedAt: Date.UTC(2026, 2, 4) },
        { totalMg: 2_125_000, remainingMg: 750_000, filament: { product: { maker: 'Acme' } } },
      ],
    });
  });

  it('asks which sheet to read', async () => {
    const bytes = await writeXlsx({ sheets: [{ name: 'Notes', rows: [['Hello']] }, spools] });
    const question = { issue: { code: 'chooseSheet' }, sheets: ['Notes', 'Spools'] };
    expect(await readWorkbook(bytes)).toMatchObject(question);
    expect(await readWorkbook(bytes, 'Other')).toMatchObject(question);
    expect((await plan('spools', bytes, 'Spools')).creates).toHaveLength(2);
  });

  const text = (ref: string, value: string) => `<c r="${ref}" t="inlineStr"><is><t>${value}</t></is></c>`;

  it.each<[FileKind, string, string, string, object]>([
    ['spools', 'Remaining', 'General', '<f>500-80</f><v>420</v>', { remainingMg: 420_000 }],
    ['spools', 'Remaining', '0%', '<v>0.29</v>', { remainingMg: 290_000 }],
    ['spools', 'Remaining', '0.0\\ "kg"', '<v>1</v>', { remainingMg: 1_000_000 }],
    ['spools', 'Remaining', 'General "kg"', '<v>1</v>', { remainingMg: 1_000_000 }],
    ['spools', 'Remaining', 'General\\ \\k\\g', '<v>1</v>', { remainingMg: 1_000_000 }],
    ['spools', 'Price', '_-* #,##0.00\\ "€"_-', '<v>2.625</v>', { priceCents: 263 }],
    ['spools', 'Lot', '0000', '<v>42</v>', { lot: '0042' }],
    ['spools', 'Dried', 'd.m.yy h:mm', '<v>46085.5</v>', { driedAt: Date.UTC(2026, 2, 4, 12) }],
    ['jobs', 'Estimate', '[h]:mm', '<v>1.0625</v>', { estimateSeconds: 91_800 }],
  ])('reads %s: %s in the format %s', async (kind, header, format, cell, command) => {
    const cells = `${text('A2', kind === 'jobs' ? 'J1' : 'S3')}<c r="B2" s="1">${cell}</c>`;
    const bytes = await withRow(['ID', header], cells, format);
    expect(await plan(kind, bytes)).toMatchObject({ errors: [], commands: [command] });
  });

  it.each([
    ['<c r="B2"><f>1+1</f></c>', 1],
    ['<c r="B2"><f t="shared" si="0"/></c>', 1],
    ['<c r="B2"><f t="shared" si="0"/><v/></c>', 1],
    ['<c r="B2" t="str"><f>A2</f></c>', 1],
    ['<c r="B2" t="b"><f>1=1</f></c>', 1],
    ['<c r="B2" t="e"><f>1/0</f><v>#DIV/0!</v></c>', 1],
    ['<c r="B2" t="str"><f>""</f><v></v></c>', 0],
    ['<c r="C2" t="e"><v>#N/A</v></c>', 0],
  ])('does not take %s for an empty cell unless it is one, or is ignored', async (cell, count) => {
    const { errors } = await plan('spools', await withRow(['ID', 'Lot', 'Mood'], text('A2', 'S3') + cell));
    expect(errors.map(({ reason }) => reason?.code)).toEqual(Array(count).fill('noValue'));
  });

  it.each(['[$¥-411]#,##0', '"$"#,##0.00'])('sees the currency in the format %s', async (format) => {
    const bytes = await withRow(
      ['ID', 'Price'],
      `${text('A2', 'S3')}<c r="B2" s="1"><v>2400</v></c>`,
      format,
    );
    expect((await plan('spools', bytes)).errors).toMatchObject([{ reason: { code: 'foreignPrice' } }]);
  });

  it.each([1, 2, 3])('ignores a stray cell at the far end of row %i', async (row) => {
    const rows = [
      ['ID', 'Lot'],
      ['S3', 'L-1'],
    ];
    const cells = new Map([[`${row - 1},16383`, { value: 'x' }]]);
    expect(await plan('spools', await writeXlsx({ sheets: [{ name: 'A', rows, cells }] }))).toMatchObject({
      errors: [],
      commands: [{ id: 'S3', lot: 'L-1' }],
    });
  });

  it('is refused if it is cut off, too large or another archive', async () => {
    const bytes = await writeXlsx({ sheets: [spools] });
    const huge = zipSync({ 'xl/workbook.xml': new Uint8Array(33 * 1024 * 1024) }, { level: 0 });
    const parts = unzipSync(bytes);
    const path = 'xl/worksheets/sheet1.xml';
    const firstRows = parts[path]!.subarray(0, Buffer.from(parts[path]!).indexOf('<row r="6"'));
    for (const [file, code] of [
      [bytes.subarray(0, -200), 'damagedWorkbook'],
      [zipSync({ ...parts, [path]: firstRows }), 'damagedWorkbook'],
      [huge, 'workbookTooLarge'],
      [
        await withRow(
          Array.from({ length: 201 }, (_, n) => `c${n}`),
          '',
        ),
        'tooManyColumns',
      ],
      [zipSync({ 'content.xml': strToU8('<a/>') }), 'notWorkbook'],
    ] as const)
      expect(await readWorkbook(file)).toMatchObject({ issue: { code } });
  });
});
