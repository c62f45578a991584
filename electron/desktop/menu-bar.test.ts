import { describe, expect, it } from 'vitest';
import { NO_SHOP, type Health } from '#shared/contract/health.ts';
import { createTranslator, ENGLISH, type Translator } from '#shared/i18n/translator.ts';
import { createMenuBar } from './menu-bar.ts';
import { aHealth, FakeWorkstation } from './testing/fake-workstation.ts';

const GERMAN = createTranslator({ language: 'de', locale: 'de' });
const UNJOINED: Health = {
  ...NO_SHOP,
  unjoined: { name: 'Laser-PC', shops: [], joining: { phase: 'idle' }, former: null },
};

function setup() {
  const shown: string[] = [];
  let translator: Translator = ENGLISH;
  let listener: (translator: Translator) => void = () => undefined;
  const translatorStore = {
    translator: () => translator,
    subscribe: (next: typeof listener) => {
      listener = next;
      return () => undefined;
    },
  };
  const menuBar = createMenuBar({
    translatorStore,
    setMenu: ({ translator: { language }, context }) => shown.push(`${language} ${context}`),
  });
  const setLanguage = (next: Translator) => {
    translator = next;
    listener(next);
  };
  return { menuBar, shown, speak: setLanguage };
}

describe('MenuBar', () => {
  it('is set before a workstation starts', () => expect(setup().shown).toEqual(['en nowhere']));

  it('ignores health changes other than joining or leaving a shop', () => {
    const { menuBar, shown } = setup();
    const workstation = new FakeWorkstation(UNJOINED);
    menuBar.setWorkstation(workstation);
    workstation.setHealth({ ...UNJOINED, staleMs: 1 });
    workstation.setHealth(aHealth());
    workstation.setHealth(aHealth({ mode: 'readOnly' }));
    workstation.setHealth(UNJOINED);
    expect(shown.slice(1)).toEqual(['en unjoined', 'en shop', 'en unjoined']);
  });

  it('resets and unsubscribes when the workstation stops', () => {
    const { menuBar, shown } = setup();
    const workstation = new FakeWorkstation();
    menuBar.setWorkstation(workstation);
    menuBar.setWorkstation(null);
    expect(shown.slice(1)).toEqual(['en shop', 'en nowhere']);
    expect(workstation.listenerCount).toBe(0);
  });

  it('is rebuilt when the language changes', () => {
    const { menuBar, shown, speak: setLanguage } = setup();
    menuBar.setWorkstation(new FakeWorkstation(UNJOINED));
    setLanguage(GERMAN);
    expect(shown.at(-1)).toBe('de unjoined');
  });
});
