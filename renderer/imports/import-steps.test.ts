import { describe, expect, it } from 'vitest';
import type { Planned } from '../../shared/contract/files.ts';
import { ENGLISH } from '../../shared/words/words.ts';
import {
  afterLoad,
  afterLook,
  afterLoss,
  afterSend,
  CHOOSE,
  commandOf,
  draftOf,
  isReady,
} from './import-steps.ts';

const CHOSEN = { name: 'printers.csv', file: null, kind: null };
const planned: Planned = {
  ...{ kind: 'printers', sure: true, creates: [{ line: 2, id: 'P1' }], changes: [], errors: [] },
  ...{ warnings: [], ignored: [], counts: { creates: 1, changes: 0, same: 0, errors: 0, warnings: 0 } },
  commands: [{ type: 'printer.create', id: 'P1', maker: 'Prusa', model: 'MK4S' }],
};
const looked = afterLook(ENGLISH, CHOSEN, { ok: true, planned });

describe('a file', () => {
  it('that was looked at can be sent, as one command', () => {
    expect(isReady(looked)).toBe(true);
    expect(commandOf(planned)).toEqual({ type: 'batch', commands: planned.commands });
  });

  it('in which something is wrong, or nothing new, cannot', () => {
    expect(isReady(afterLook(ENGLISH, CHOSEN, { ok: true, planned: { ...planned, commands: [] } }))).toBe(
      false,
    );
    expect(isReady(CHOOSE)).toBe(false);
  });

  it('that could not be looked at is chosen anew, and why', () => {
    expect(afterLook(ENGLISH, CHOSEN, { ok: false, why: { code: 'unreadable' } })).toMatchObject({
      step: 'choose',
      said: expect.stringMatching(/cannot be read/) as string,
    });
  });
});

describe('in a page that was loaded anew', () => {
  const values = { name: 'printers.csv' };

  it('nothing was chosen, or the same file is looked at again, as what it was said to be', () => {
    expect(afterLoad(ENGLISH, null)).toBe(CHOOSE);
    expect(afterLoad(ENGLISH, { values: {}, doubt: null })).toBe(CHOOSE);
    const chosen = { ...CHOSEN, kind: 'spools' } as const;
    expect(afterLoad(ENGLISH, { values: draftOf(chosen), doubt: null })).toEqual({ step: 'looking', chosen });
  });

  it('a file that is gone is to be chosen again', () => {
    expect(afterLoss(ENGLISH, CHOSEN, null)).toMatchObject({
      step: 'choose',
      said: expect.stringMatching(/Choose printers\.csv again/) as string,
    });
    // Nobody says that nothing of it was brought in where that is not known.
    expect(afterLoss(ENGLISH, CHOSEN, 'It was sent.')).toMatchObject({ said: 'It was sent.' });
  });

  it('it can be asked what became of what was sent', () => {
    const doubt = { key: 'k', command: commandOf(planned) };
    expect(afterLoad(ENGLISH, { values, doubt })).toMatchObject({ step: 'doubt', chosen: CHOSEN });
  });
});

describe('what was sent', () => {
  it('without some of its records is not said to be whole', () => {
    expect(
      afterSend(ENGLISH, CHOSEN, { ...planned, leftOut: 2 }, { kind: 'accepted', id: 'P1' }),
    ).toMatchObject({
      words: 'Imported: 1 printer added. 2 records cannot be imported.',
      partly: true,
    });
  });

  it('and accepted is done', () => {
    const done = { step: 'done', words: 'Imported: 1 printer added.' };
    expect(afterSend(ENGLISH, CHOSEN, planned, { kind: 'accepted', id: 'P1' })).toMatchObject(done);
    // After a reload nobody knows how many.
    expect(afterSend(ENGLISH, CHOSEN, null, { kind: 'accepted', id: 'P1' })).toMatchObject({
      words: 'Everything was imported.',
    });
  });

  it('and may be done is asked again', () => {
    expect(afterSend(ENGLISH, CHOSEN, planned, { kind: 'unknown' })).toMatchObject({
      ...{ step: 'doubt', words: expect.stringMatching(/nothing will be imported twice/) as string },
    });
  });

  it('and was not done stays to be sent, with why', () => {
    expect(afterSend(ENGLISH, CHOSEN, planned, { kind: 'unavailable' })).toMatchObject({
      ...{ step: 'looked', planned, said: expect.stringMatching(/^Nothing was imported/) as string },
    });
    expect(afterSend(ENGLISH, CHOSEN, null, { kind: 'unavailable' })).toMatchObject({ step: 'choose' });
  });
});
