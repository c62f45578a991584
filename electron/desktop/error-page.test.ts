import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { ERROR_PAGE_URL, renderErrorPage, parseRecoveryAction } from './error-page.ts';
import { describeUpgrade } from './startup-error.ts';

const ERROR = { message: 'x', help: '' };

describe('error page', () => {
  it('shows how far the conversion of old data is, and offers only to quit', () => {
    const page = renderErrorPage(ENGLISH, describeUpgrade(ENGLISH, 'saving'));
    expect(page).toContain('<h1>PrintRaft is updating your data</h1>');
    expect(page).toContain('Step 3 of 4: saving the records.');
    expect(page).toMatch(/<progress [^>]*value="2.5" max="4"/);
    expect(page.match(/<a /g)).toHaveLength(1);
  });

  it('escapes the error message', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 60 }), (message) => {
        const [, shown = ''] =
          /<p role="alert">([^]*?)<\/p>/.exec(renderErrorPage(ENGLISH, { message, help: '' })) ?? [];
        expect(shown).not.toMatch(/[<>"]/);
        const unescaped = shown
          .replaceAll('&lt;', '<')
          .replaceAll('&gt;', '>')
          .replaceAll('&quot;', '"')
          .replaceAll('&amp;', '&');
        expect(unescaped).toBe(message);
      }),
    );
  });

  const actionsOf = (page: string) =>
    [...page.matchAll(/href="([^"]*)"/g)].map(([, url]) => parseRecoveryAction(url ?? ''));

  it('offers Try again and Quit', () => {
    expect(actionsOf(renderErrorPage(ENGLISH, ERROR))).toEqual(['again', 'quit']);
  });

  it('adds Start over if allowed, without claiming that the data is safe', () => {
    const page = renderErrorPage(ENGLISH, { ...ERROR, canStartOver: true });
    expect(actionsOf(page)).toEqual(['again', 'startOver', 'quit']);
    expect(page).not.toContain('is safe');
  });

  it('is translated and sets the lang attribute', () => {
    const page = renderErrorPage(createTranslator({ language: 'de', locale: 'de-AT' }), ERROR);
    expect(page).toContain('<html lang="de-AT">');
    expect(page).toContain('<h1>PrintRaft wurde angehalten</h1>');
    expect(page).toContain('>Noch einmal versuchen</a>');
  });

  it('contains no script', () => {
    expect(renderErrorPage(ENGLISH, ERROR)).not.toMatch(/<script|javascript:|\son\w+=/i);
  });

  it.each([
    '',
    ERROR_PAGE_URL,
    `${ERROR_PAGE_URL}again/`,
    `${ERROR_PAGE_URL}quit?x`,
    'app://printraft/quit',
    'https://a/quit',
  ])('finds no recovery action in “%s”', (url) => expect(parseRecoveryAction(url)).toBeNull());
});
