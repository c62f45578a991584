import { X } from 'lucide-react';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';

// The screens rely on this default, and do not set the attribute themselves.
it('hides an icon from screen readers unless it has a label', () => {
  expect(renderToStaticMarkup(createElement(X))).toContain('aria-hidden="true"');
  expect(renderToStaticMarkup(createElement(X, { 'aria-label': 'Close' }))).not.toContain('aria-hidden');
});
