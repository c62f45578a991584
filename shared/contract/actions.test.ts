import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../i18n/catalogue.ts';
import { LANGUAGES } from '../i18n/language.ts';
import { ACTION_GROUPS, ACTIONS, PAGE_ACTIONS, PageActionSchema } from './actions.ts';

describe('ACTIONS', () => {
  it.each(LANGUAGES)('matches the action and group labels in the %s catalogue', (language) => {
    const { names, groups } = CATALOGUE[language].actions;
    expect(Object.keys(names).sort()).toEqual(ACTIONS.map(({ id }) => id).sort());
    expect(Object.keys(groups).sort()).toEqual([...ACTION_GROUPS].sort());
  });

  it.each(LANGUAGES)('has unique labels in %s', (language) => {
    const names = Object.values(CATALOGUE[language].actions.names);
    expect(new Set(names).size).toBe(names.length);
  });

  it('has no duplicate shortcuts', () => {
    for (const field of ['keys', 'chord'] as const) {
      const taken = ACTIONS.flatMap((action) => action[field] ?? []);
      expect(new Set(taken).size).toBe(taken.length);
    }
  });

  it('has no key sequence that is a prefix of another', () => {
    const sequences = ACTIONS.flatMap(({ keys }) => keys ?? []);
    for (const sequence of sequences)
      for (const other of sequences)
        expect(sequence !== other && other.startsWith(`${sequence} `)).toBe(false);
  });

  it('does not override standard window shortcuts', () => {
    const standard = ['A', 'C', 'V', 'X', 'R', 'Q', 'W', 'M', 'H', '0', '+', '-'].map(
      (key) => `CmdOrCtrl+${key}`,
    );
    expect(ACTIONS.filter(({ chord = '' }) => standard.includes(chord))).toEqual([]);
  });

  it('lists every page action, menu item and key sequence in the palette', () => {
    for (const action of PAGE_ACTIONS) expect([action.id, action.palette]).toEqual([action.id, true]);
    for (const { id, menu, keys, palette } of ACTIONS)
      if (menu !== undefined || keys !== undefined) expect([id, palette]).toEqual([id, true]);
  });

  it('accepts only page action ids in PageActionSchema', () => {
    expect(PageActionSchema.safeParse('newJob').success).toBe(true);
    for (const id of ['quit', 'show', 'toString', '', null])
      expect(PageActionSchema.safeParse(id).success).toBe(false);
  });
});
