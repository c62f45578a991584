import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { useLanguage } from '../../store/preferences/language-store.ts';
import { aHealth } from '../../test/support/records.ts';
import { Details } from './details.tsx';

it("shows the workstation's resident memory", () => {
  const health = aHealth();
  const details = { ...health.details, residentBytes: 118.4 * 1024 * 1024 };
  const html = renderToStaticMarkup(createElement(Details, { health: { ...health, details } }));
  // The language depends on the test machine's locale.
  const { t, megabytes } = useLanguage.getInitialState().translator;
  expect(html).toContain(`<dt>${t('shop.details.memory')}</dt><dd>${megabytes(details.residentBytes)}</dd>`);
});
