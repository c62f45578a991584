import { describe, expect, it } from 'vitest';
import { NO_SHOP, type Health } from '../../shared/contract/health.ts';
import { createWords, ENGLISH, type Words } from '../../shared/words/words.ts';
import { openMenuBar } from './menu-bar.ts';
import { aHealth, FakeWorkstation } from './testing/fake-workstation.ts';

const GERMAN = createWords({ language: 'de', locale: 'de' });
const LOBBY: Health = {
  ...NO_SHOP,
  lobby: { name: 'Laser-PC', shops: [], joining: { phase: 'idle' }, former: null },
};

function bar() {
  const shown: string[] = [];
  let words: Words = ENGLISH;
  let listener: (words: Words) => void = () => undefined;
  const speaker = {
    words: () => words,
    follow: (next: typeof listener) => {
      listener = next;
      return () => undefined;
    },
  };
  const menuBar = openMenuBar({
    speaker,
    put: ({ words: { language }, place }) => shown.push(`${language} ${place}`),
  });
  const speak = (next: Words) => {
    words = next;
    listener(next);
  };
  return { menuBar, shown, speak };
}

describe("MenuBar", () => {
  it("is set before a workstation starts", () => expect(bar().shown).toEqual(['en nowhere']));

  it("ignores health changes other than joining or leaving a shop", () => {
    const { menuBar, shown } = bar();
    const workstation = new FakeWorkstation(LOBBY);
    menuBar.follow(workstation);
    workstation.becomes({ ...LOBBY, staleMs: 1 });
    workstation.becomes(aHealth());
    workstation.becomes(aHealth({ mode: 'readingOnly' }));
    workstation.becomes(LOBBY);
    expect(shown.slice(1)).toEqual(['en lobby', 'en shop', 'en lobby']);
  });

  it("resets and unsubscribes when the workstation stops", () => {
    const { menuBar, shown } = bar();
    const workstation = new FakeWorkstation();
    menuBar.follow(workstation);
    menuBar.follow(null);
    expect(shown.slice(1)).toEqual(['en shop', 'en nowhere']);
    expect(workstation.watched).toBe(0);
  });

  it("is rebuilt when the language changes", () => {
    const { menuBar, shown, speak } = bar();
    menuBar.follow(new FakeWorkstation(LOBBY));
    speak(GERMAN);
    expect(shown.at(-1)).toBe('de lobby');
  });
});
