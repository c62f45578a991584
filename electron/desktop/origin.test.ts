import { describe, expect, it } from 'vitest';
import { UI_URL, isUiUrl, isAllowedResource } from './origin.ts';

describe('isUiUrl', () => {
  it.each([UI_URL, `${UI_URL}#/jobs`, 'app://printraft/other.html'])('accepts %s', (url) => {
    expect(isUiUrl(url)).toBe(true);
  });

  it.each([
    '',
    'nonsense',
    'about:blank',
    'app://error/',
    'app://printraft.evil.example/index.html',
    'app://evil.example/printraft/index.html',
    'app://printraft@evil.example/index.html',
    'app://printraft:80/index.html',
    'https://printraft/index.html',
    'file:///app/printraft/index.html',
    'blob:app://printraft/6e2f',
    'data:text/html,app://printraft/',
  ])('rejects “%s”', (url) => {
    expect(isUiUrl(url)).toBe(false);
  });
});

describe('isAllowedResource', () => {
  it.each([
    UI_URL,
    'app://printraft/assets/index.js',
    'data:image/png;base64,AA==',
    'devtools://devtools/x.js',
  ])('allows %s', (url) => expect(isAllowedResource(url)).toBe(true));

  it.each([
    'http://127.0.0.1:7100/',
    'https://example.com/x.js',
    'file:///etc/passwd',
    'ftp://a/b',
    'ws://127.0.0.1/',
    'blob:https://example.com/1',
    'chrome://gpu',
    'filesystem:app://printraft/',
    'nonsense',
  ])('blocks %s', (url) => expect(isAllowedResource(url)).toBe(false));
});
