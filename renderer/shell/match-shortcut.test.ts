import { describe, expect, it } from 'vitest';
import { PAGE_ACTIONS } from '#shared/contract/actions.ts';
import {
  type ShortcutContext,
  type PendingSequence,
  getKeyCaps,
  matchShortcut,
  type KeyPress,
} from './match-shortcut.ts';

const DEFAULT_CONTEXT: ShortcutContext = {
  isMac: false,
  inApp: false,
  singleKeys: true,
  typing: false,
  overlay: 'nothing',
};
const PLAIN = { ctrlKey: false, metaKey: false, altKey: false, shiftKey: false };

/** Presses the keys `intervalMs` apart and returns the action for each. */
function press(
  keys: readonly (string | Partial<KeyPress>)[],
  context: Partial<ShortcutContext> = {},
  intervalMs = 200,
): readonly (string | null)[] {
  let pending: PendingSequence = null;
  return keys.map((stroke, n) => {
    const pressed = {
      ...PLAIN,
      key: '',
      at: n * intervalMs,
      ...(typeof stroke === 'string' ? { key: stroke } : stroke),
    };
    const result = matchShortcut(pressed, { ...DEFAULT_CONTEXT, ...context }, pending);
    pending = result.pending;
    return result.action;
  });
}

const ctrl = (key: string, more: Partial<KeyPress> = {}) => ({ key, ctrlKey: true, ...more });

describe('single-key shortcuts', () => {
  it('match single keys and sequences', () => {
    expect(press(['n'])).toEqual(['newJob']);
    expect(press(['g', 'p'])).toEqual([null, 'goPrinters']);
    expect(press(['?'])).toEqual(['shortcuts']);
    expect(press([{ key: '/', shiftKey: true }])).toEqual(['search']);
  });

  it('treat keys separately if they do not form a sequence', () => {
    expect(press(['g', 'n'])).toEqual([null, 'newJob']);
    expect(press(['g', 'g', 'j'])).toEqual([null, null, 'goJobs']);
    expect(press(['g', 'p'], {}, 1_501)).toEqual([null, null]);
  });

  it('are ignored in fields and dialogs, with modifiers, or when disabled', () => {
    expect(press(['n'], { typing: true })).toEqual([null]);
    expect(press(['n'], { overlay: 'dialog' })).toEqual([null]);
    expect(press(['n'], { overlay: 'palette' })).toEqual([null]);
    expect(press(['n'], { singleKeys: false })).toEqual([null]);
    expect(press([{ key: 'n', altKey: true }])).toEqual([null]);
  });
});

describe('Ctrl shortcuts', () => {
  it('toggle the palette, even from a field, but not over a dialog', () => {
    expect(press([ctrl('k')])).toEqual(['palette']);
    expect(press([ctrl('K')], { singleKeys: false, typing: true })).toEqual(['palette']);
    expect(press([ctrl('k')], { overlay: 'palette' })).toEqual(['palette']);
    expect(press([ctrl('k')], { overlay: 'dialog' })).toEqual([null]);
  });

  it('undo the last change unless a field has the focus', () => {
    expect(press([ctrl('z')])).toEqual(['undo']);
    expect(press([ctrl('z')], { typing: true })).toEqual([null]);
    expect(press([ctrl('z', { shiftKey: true })])).toEqual([null]);
  });

  it('leave browser shortcuts to the browser', () => {
    expect(press([ctrl('n'), ctrl('1')])).toEqual([null, null]);
    expect(press([ctrl('n'), ctrl('1')], { inApp: true })).toEqual(['newJob', 'goToday']);
  });

  it('use Cmd on macOS', () => {
    expect(press([{ key: 'k', metaKey: true }], { isMac: true })).toEqual(['palette']);
    expect(press([ctrl('k')], { isMac: true })).toEqual([null]);
  });
});

it('every displayed shortcut triggers its action', () => {
  for (const action of PAGE_ACTIONS) {
    const { single, chord } = getKeyCaps(action, { isMac: false, inApp: true });
    if (single.length > 0) expect(press(single).at(-1)).toBe(action.id);
    if (chord !== null) expect(press([ctrl(chord[1])], { inApp: true })).toEqual([action.id]);
  }
});
