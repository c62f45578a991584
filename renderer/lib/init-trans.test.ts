import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { Trans } from 'react-i18next';
import { afterEach, expect, it, vi } from 'vitest';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { initTrans } from './init-trans.ts';

afterEach(() => vi.restoreAllMocks());

it('renders messages with embedded components in any language, without warnings', () => {
  const warn = vi.spyOn(console, 'warn');
  initTrans();
  const render = ({ t }: typeof ENGLISH) =>
    renderToStaticMarkup(
      createElement(Trans, {
        t,
        i18nKey: 'shell.banner.shown',
        components: { moment: createElement('time', { dateTime: '1' }), since: createElement('b') },
      }),
    );
  expect(render(ENGLISH)).toBe('Last synced <time dateTime="1"></time>, <b></b> ago.');
  expect(render(createTranslator({ language: 'de', locale: 'de' }))).toMatch(
    /^Zuletzt synchronisiert: <time/,
  );
  expect(warn).not.toHaveBeenCalled();
});
