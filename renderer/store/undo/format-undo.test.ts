import { describe, expect, it } from 'vitest';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { formatUndoFailure } from './format-undo.ts';

const all = { undone: ['3', '2', '1'], refused: [], unknown: [], stopped: null };
const lost = (...unknown: string[]) => ({ ...all, undone: ['3'], unknown });
const changed = { code: 'changedSince', params: { kind: 'spool', id: 'S-2' } } as const;

describe('formatUndoFailure', () => {
  it('returns null if everything was undone', () => expect(formatUndoFailure(ENGLISH, all, 3)).toBeNull());

  it('distinguishes refused from unconfirmed undos', () => {
    expect(formatUndoFailure(ENGLISH, lost('2', '1'), 3)).toBe(
      'Undo could not be confirmed for 2 of 3 changes.',
    );
    const text = formatUndoFailure(ENGLISH, { ...lost('1'), refused: [changed] }, 3);
    expect(text).toMatch(
      /^1 of 3 changes were not undone\. .*S-2.* Undo could not be confirmed for 1 of 3 changes/,
    );
  });

  it('counts activities that were never sent', () =>
    expect(formatUndoFailure(ENGLISH, lost('2'), 60)).toMatch(
      /^58 of 60 changes were not undone\. Undo could not be confirmed for 1 of 60 changes/,
    ));

  it('formats in German', () => {
    const german = createTranslator({ language: 'de', locale: 'de' });
    expect(formatUndoFailure(german, lost('2'), 2)).toBe(
      'Ob 1 von 2 Änderungen rückgängig gemacht wurde, ist nicht bekannt.',
    );
  });
});
