import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { Trans } from 'react-i18next';
import { afterEach, expect, it, vi } from 'vitest';
import { createWords, ENGLISH } from '../../shared/words/words.ts';
import { prepareTrans } from './trans.ts';

afterEach(() => vi.restoreAllMocks());

it("renders messages with embedded components in any language, without warnings", () => {
  const complaints = vi.spyOn(console, 'warn');
  prepareTrans();
  const drawn = ({ t }: typeof ENGLISH) =>
    renderToStaticMarkup(
      createElement(Trans, {
        t,
        i18nKey: 'shell.banner.shown',
        components: { moment: createElement('time', { dateTime: '1' }), since: createElement('b') },
      }),
    );
  expect(drawn(ENGLISH)).toBe('Last synced <time dateTime="1"></time>, <b></b> ago.');
  expect(drawn(createWords({ language: 'de', locale: 'de' }))).toMatch(/^Zuletzt synchronisiert: <time/);
  expect(complaints).not.toHaveBeenCalled();
});
