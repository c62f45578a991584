import { describe, expect, it } from 'vitest';
import { SingleSchema } from '../domain/commands.ts';
import { createTranslator, ENGLISH } from '../i18n/translator.ts';
import { formatFileIssue, zodIssueMessage } from './file-issues.ts';

const GERMAN = createTranslator({ language: 'de', locale: 'de' });

const printer = { type: 'printer.create', id: 'P1', maker: 'Prusa', model: 'MK4' };
const filament = { type: 'filament.create', maker: 'A', material: 'PLA', colour: 'Red' };
const job = { type: 'job.create', id: 'J1', file: 'a.gcode', weightMg: 1, material: 'PLA' };
const spool = { type: 'spool.create', filament: { id: 'F1' }, totalMg: 1 };
const long = 'x'.repeat(5_000);
const many = (length: number) => Array.from({ length }, (_, n) => `t${n}`);

/** Invalid commands that an import could produce. */
const INVALID_COMMANDS: readonly object[] = [
  ...['', long, 'a\nb', '\ud800', '__proto__'].map((id) => ({ ...printer, id })),
  ...['', long, 'a\nb', '\ud800'].map((maker) => ({ ...printer, maker })),
  ...[0, 65, 1.5].map((slots) => ({ ...printer, slots })),
  ...[0, 10_001, 1.5].map((widthMm) => ({ ...printer, widthMm })),
  ...[[1], [5_001], [400.5], Array(17).fill(400)].map((nozzlesUm) => ({ ...printer, nozzlesUm })),
  ...[many(21), ['']].map((tags) => ({ ...printer, tags })),
  { ...printer, materials: many(41) },
  ...['#GGG', 'red'].map((hex) => ({ ...filament, hex })),
  ...[['red'], Array(20).fill('#000000')].map((moreHexes) => ({ ...filament, moreHexes })),
  ...[1, 20_001, 1.5].map((densityMgPerCm3) => ({ ...filament, densityMgPerCm3 })),
  ...[1, 5_001, 1.5].map((diameterUm) => ({ ...filament, diameterUm })),
  ...[-1, 601, 1.5].map((nozzleC) => ({ ...filament, nozzleC })),
  ...[-1, 1e10, 1.5].map((priceCents) => ({ ...filament, priceCents })),
  ...[0, -1, 1e9, 1.5].map((weightMg) => ({ ...job, weightMg })),
  ...[0, 10_001, 1.5].map((copies) => ({ ...job, copies })),
  ...[-10, 10, 1.5].map((priority) => ({ ...job, priority })),
  ...[-1, 8e12, 1.5].map((dueAt) => ({ ...job, dueAt })),
  ...[0, 1e8, 1.5].map((estimateSeconds) => ({ ...job, estimateSeconds })),
  ...[0, -1, 1e9, 1.5].map((totalMg) => ({ ...spool, totalMg })),
  { ...spool, filament: { id: long } },
  { ...spool, filament: { product: { maker: 'a\nb', material: 'PLA', colour: 'Red' } } },
  ...[0, 501, 1.5].map((count) => ({ ...spool, count })),
];

const issues = INVALID_COMMANDS.flatMap((command) => SingleSchema.safeParse(command).error?.issues ?? []);

describe('schema issues', () => {
  it('are covered by at least 60 cases', () => expect(issues.length).toBeGreaterThanOrEqual(60));

  it.each(issues.map((issue) => [`${issue.path.join('.')} ${issue.message}`, issue] as const))(
    'are formatted in both languages: %s',
    (_name, issue) => {
      const { message, reason } = zodIssueMessage(issue);
      if (reason === undefined)
        throw new Error(`${issue.code} at ${issue.path.join('.')} has no translation`);
      expect(formatFileIssue(ENGLISH, reason)).toBe(message);
      if (issue.code !== 'invalid_union') expect(message).toBe(issue.message);
      expect(message).toMatch(/^(must|is) (?!put)/);
      expect(formatFileIssue(GERMAN, reason)).toMatch(/^(muss|darf|ist) /);
      expect(formatFileIssue(GERMAN, reason)).not.toMatch(/\{\{|imports\.|\b(must|be|of|seconds|slots)\b/);
    },
  );
});
