import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createWords, ENGLISH } from '../../shared/words/words.ts';
import { TROUBLE_URL, troublePage, wayOut } from './trouble.ts';

const X = { sentence: 'x', help: '' };

describe("error page", () => {
  it("escapes the error message", () => {
    fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 60 }), (sentence) => {
        const [, shown = ''] =
          /<p role="alert">([^]*?)<\/p>/.exec(troublePage(ENGLISH, { sentence, help: '' })) ?? [];
        expect(shown).not.toMatch(/[<>"]/);
        const read = shown
          .replaceAll('&lt;', '<')
          .replaceAll('&gt;', '>')
          .replaceAll('&quot;', '"')
          .replaceAll('&amp;', '&');
        expect(read).toBe(sentence);
      }),
    );
  });

  const waysOf = (page: string) => [...page.matchAll(/href="([^"]*)"/g)].map(([, url]) => wayOut(url ?? ''));

  it("offers Try again and Quit", () => {
    expect(waysOf(troublePage(ENGLISH, X))).toEqual(['again', 'quit']);
  });

  it("adds Start over if allowed, without claiming that the data is safe", () => {
    const page = troublePage(ENGLISH, { ...X, mayStartOver: true });
    expect(waysOf(page)).toEqual(['again', 'startOver', 'quit']);
    expect(page).not.toContain('is safe');
  });

  it("is translated and sets the lang attribute", () => {
    const page = troublePage(createWords({ language: 'de', locale: 'de-AT' }), X);
    expect(page).toContain('<html lang="de-AT">');
    expect(page).toContain('<h1>PrintRaft wurde angehalten</h1>');
    expect(page).toContain('>Noch einmal versuchen</a>');
  });

  it("contains no script", () => {
    expect(troublePage(ENGLISH, X)).not.toMatch(/<script|javascript:|\son\w+=/i);
  });

  it.each([
    '',
    TROUBLE_URL,
    `${TROUBLE_URL}again/`,
    `${TROUBLE_URL}quit?x`,
    'app://printraft/quit',
    'https://a/quit',
  ])("finds no recovery action in “%s”", (url) => expect(wayOut(url)).toBeNull());
});
