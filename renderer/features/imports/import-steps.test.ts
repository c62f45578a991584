import { describe, expect, it } from 'vitest';
import type { ImportPreview } from '#shared/contract/import-export.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import {
  afterLoad,
  afterPreview,
  afterFileLost,
  afterSend,
  INITIAL_STEP,
  commandOf,
  draftOf,
  isReady,
  mayStoreFile,
  withColumn,
} from './import-steps.ts';

const CHOSEN = { name: 'printers.csv', file: null, kind: null };
const planned: ImportPreview = {
  kind: 'printers',
  sure: true,
  creates: [{ line: 2, id: 'P1' }],
  changes: [],
  errors: [],
  warnings: [],
  ignored: [],
  counts: { creates: 1, changes: 0, same: 0, errors: 0, warnings: 0 },
  commands: [{ type: 'printer.create', id: 'P1', maker: 'Prusa', model: 'MK4S' }],
};
const previewed = afterPreview(ENGLISH, CHOSEN, { ok: true, planned });

describe('preview', () => {
  it('can be submitted as one batch', () => {
    expect(isReady(previewed)).toBe(true);
    expect(commandOf(planned)).toEqual({ type: 'batch', commands: planned.commands });
  });

  it('cannot be submitted without commands', () => {
    expect(isReady(afterPreview(ENGLISH, CHOSEN, { ok: true, planned: { ...planned, commands: [] } }))).toBe(
      false,
    );
    expect(isReady(INITIAL_STEP)).toBe(false);
  });

  it('returns to file selection with the reason if it fails', () => {
    expect(afterPreview(ENGLISH, CHOSEN, { ok: false, reason: { code: 'unreadable' } })).toMatchObject({
      step: 'choose',
      notice: expect.stringMatching(/cannot be read/) as string,
    });
  });
});

it('stores no file that may have addresses', () => {
  const columns = [{ header: 'Shipping Street', field: null, example: '' }];
  const variants = [{}, { kind: 'orders' }, { kind: null }, { columns }] as const;
  expect(variants.map((variant) => mayStoreFile({ ...planned, ...variant }))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

describe('after a reload', () => {
  const values = { name: 'printers.csv' };

  it('starts over without a draft, or previews the saved file as its saved kind', () => {
    expect(afterLoad(ENGLISH, null)).toBe(INITIAL_STEP);
    expect(afterLoad(ENGLISH, { values: {}, unconfirmed: null })).toBe(INITIAL_STEP);
    const chosen = { ...CHOSEN, kind: 'spools' } as const;
    expect(afterLoad(ENGLISH, { values: draftOf(chosen), unconfirmed: null })).toEqual({
      step: 'looking',
      chosen,
    });
  });

  it('asks for the file again if it is missing', () => {
    expect(afterFileLost(ENGLISH, CHOSEN, null)).toMatchObject({
      step: 'choose',
      notice: expect.stringMatching(/Choose printers\.csv again/) as string,
    });
    // Must not claim that nothing was imported if the outcome is unknown.
    expect(afterFileLost(ENGLISH, CHOSEN, 'It was sent.')).toMatchObject({ notice: 'It was sent.' });
  });

  it('offers to check on an unconfirmed import', () => {
    const unconfirmed = { key: 'k', command: commandOf(planned) };
    expect(afterLoad(ENGLISH, { values, unconfirmed })).toMatchObject({
      step: 'unconfirmed',
      chosen: CHOSEN,
    });
  });
});

describe('afterSend', () => {
  it('reports a partial import if records were skipped', () => {
    expect(
      afterSend(ENGLISH, CHOSEN, { ...planned, leftOut: 2 }, { kind: 'accepted', id: 'P1' }),
    ).toMatchObject({
      message: 'Imported: 1 printer added. 2 records cannot be imported.',
      partial: true,
    });
  });

  it('finishes if the command is accepted', () => {
    const done = { step: 'done', message: 'Imported: 1 printer added.' };
    expect(afterSend(ENGLISH, CHOSEN, planned, { kind: 'accepted', id: 'P1' })).toMatchObject(done);
    // The counts are not available after a reload.
    expect(afterSend(ENGLISH, CHOSEN, null, { kind: 'accepted', id: 'P1' })).toMatchObject({
      message: 'Everything was imported.',
    });
  });

  it('offers a retry if the outcome is unknown', () => {
    expect(afterSend(ENGLISH, CHOSEN, planned, { kind: 'unknown' })).toMatchObject({
      step: 'unconfirmed',
      message: expect.stringMatching(/nothing will be imported twice/) as string,
    });
  });

  it('returns to the preview with the reason if the command fails', () => {
    expect(afterSend(ENGLISH, CHOSEN, planned, { kind: 'unavailable' })).toMatchObject({
      step: 'looked',
      planned,
      notice: expect.stringMatching(/^Nothing was imported/) as string,
    });
    expect(afterSend(ENGLISH, CHOSEN, null, { kind: 'unavailable' })).toMatchObject({ step: 'choose' });
  });
});

it('forgets the unticked orders only when another column gives the order numbers', () => {
  const options = { cancelled: ['1001'] };
  expect(withColumn(options, 'Buyer', 'customer').cancelled).toEqual(['1001']);
  expect(withColumn(options, 'Receipt', 'order').cancelled).toBeUndefined();
});
