import { describe, expect, it } from 'vitest';
import { SHEET_NAMES } from '../contract/import-export.ts';
import { detectFormat } from './detect-format.ts';
import { SHEETS } from './sheets/index.ts';
import { writeSheet } from './sheets/write.ts';
import { shop } from './testing/small-shop.ts';

describe('CSV detection', () => {
  it.each(SHEET_NAMES)('recognises an exported %s sheet', (kind) => {
    const csv = [...writeSheet(SHEETS[kind], shop(), { withBom: true, includeArchived: true })].join('');
    expect(detectFormat(csv)).toEqual({ kind, sure: true });
  });

  it('recognises header aliases with any delimiter', () => {
    expect(detectFormat(' brand;model;notes\n')).toEqual({ kind: 'printers', sure: true });
    expect(detectFormat('file\tweight_g\tcopies\n')).toEqual({ kind: 'jobs', sure: true });
  });

  it.each([
    ['Brand,Material,Colour,Weight', 'spools'],
    ['Hersteller;Material;Farbe;Gewicht (kg);Preis', 'spools'],
    ['Brand,Material,Colour,Hex,Net weight', 'spools'],
    ['Brand,Material,Colour,Weight,Density', 'filament'],
    ['Maker,Material,Colour,Full spool (g)', 'filament'],
  ])('takes %s for a list of %s', (header, kind) => {
    expect(detectFormat(`${header}\n`)).toEqual({ kind, sure: true });
  });

  it('marks an ambiguous header as a guess', () => {
    expect(detectFormat('ID,Note\nx,y\n')).toMatchObject({ sure: false });
  });

  it('rejects a file without a recognisable header', () => {
    expect(detectFormat('Prusa,17\nVoron,3\n')).toMatchObject({ kind: null });
    expect(detectFormat('"never closed')).toMatchObject({ kind: null });
    expect(detectFormat(' \n')).toMatchObject({ kind: null, message: 'The file is empty.' });
  });
});

describe('JSON detection', () => {
  it.each([
    ['a list', '[{"id":1,"filament":{}}]', { kind: 'spoolman', sure: true }],
    ['spools', '{"spools":[]}', { kind: 'spoolman', sure: true }],
    ['printers', '{"printers":{},"filaments":{}}', { kind: 'original', sure: true }],
    ['our own format', '{"format":"printraft-export","spools":[]}', { kind: 'everything', sure: true }],
    ['filaments with a type', '{"filaments":{"F1":{"type":"PLA"}}}', { kind: 'original', sure: false }],
    ['other filaments', '{"filaments":[{"density":1.2}]}', { kind: 'spoolman', sure: false }],
  ])('detects the format from %s', (_what, text, expected) => {
    expect(detectFormat(text)).toEqual(expected);
  });

  it.each([
    ['damaged', '{"spools":[', /damaged/],
    ['in an unknown format', '{"hello":1}', /format is not recognised/],
  ])('rejects JSON that is %s, with a reason', (_what, text, pattern) => {
    const result = detectFormat(text);
    expect(result.kind === null && result.message).toMatch(pattern);
  });
});
