import { expect, it } from 'vitest';
import { refusedField, unwrapBatchRefusal } from '../../../components/forms/refused-field.ts';
import { SCHEMAS } from '../../../components/forms/schemas/use-schemas.ts';
import { buildWeighCommand } from './weigh-command.ts';

const typed = { withReel: 'yes', remainingMg: '', grossMg: '1012,5', emptyReelMg: '212', note: 'new scales' };

it('builds a single command if the reel weight is known', () => {
  expect(buildWeighCommand('S-1', SCHEMAS[','].spoolWeigh.parse(typed))).toEqual({
    type: 'spool.weigh',
    id: 'S-1',
    grossMg: 1_012_500,
    note: 'new scales',
  });
});

it('saves a newly entered reel weight in the same batch', () => {
  expect(buildWeighCommand('S-1', SCHEMAS[','].spoolWeighReel.parse(typed))).toEqual({
    type: 'batch',
    commands: [
      { type: 'spool.edit', id: 'S-1', emptyReelMg: 212_000 },
      { type: 'spool.weigh', id: 'S-1', grossMg: 1_012_500, note: 'new scales' },
    ],
  });
});

it('requires the reel weight only for a gross weight', () => {
  const without = { ...typed, withReel: '', remainingMg: '400', grossMg: '', emptyReelMg: '' };
  expect(buildWeighCommand('S-1', SCHEMAS['.'].spoolWeighReel.parse(without))).toMatchObject({
    remainingMg: 400_000,
  });
  const { error } = SCHEMAS['.'].spoolWeighReel.safeParse({ ...typed, grossMg: '900', emptyReelMg: '' });
  expect(error?.issues.map(({ path }) => path[0])).toEqual(['emptyReelMg']);
});

it('maps a refusal inside the batch to its field', () => {
  const refusal = { code: 'belowEmptyWeight', params: { spool: 'S-1', emptyReelMg: 212_000 } } as const;
  const part = unwrapBatchRefusal({ code: 'inBatch', params: { at: 1, refusal } });
  expect(part).toEqual(refusal);
  expect(refusedField(part, new Set(['grossMg', 'emptyReelMg']))).toBe('grossMg');
});
