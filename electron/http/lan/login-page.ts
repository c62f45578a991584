/**
 * The LAN login page. It takes a token from the URL fragment, which browsers never send, or from a form, and
 * exchanges it for an HttpOnly cookie.
 */
import type { FastifyReply } from 'fastify';
import { z } from 'zod';
import { type Language, resolveLocale } from '../../../shared/i18n/language.ts';
import { createTranslator, type Translator } from '../../../shared/i18n/translator.ts';
import type { Authenticator } from './auth.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { pathOf } from '../plugins/security.ts';

export const LOGIN_PATH = '/device';
const SCRIPT_PATH = '/device/page.js';
const SESSION_PATH = '/device/session';

const Token = z.strictObject({ token: z.string().min(1).max(256) });

/** Only the routes needed to log in are available without a token. */
export function isPublicRoute(method: string, url: string): boolean {
  const path = pathOf(url);
  if (method === 'GET' || method === 'HEAD') return path === LOGIN_PATH || path === SCRIPT_PATH;
  return method === 'POST' && path === SESSION_PATH;
}

export function registerLoginPage(app: ZodApp, auth: Authenticator): void {
  app.get(LOGIN_PATH, (_request, reply) => sendLoginPage(reply));
  app.get(SCRIPT_PATH, (_request, reply) =>
    reply.type('text/javascript; charset=utf-8').header('cache-control', 'no-store').send(SCRIPT),
  );
  app.get(SESSION_PATH, (_request, reply) => reply.code(204).header('cache-control', 'no-store').send());
  app.post(SESSION_PATH, { bodyLimit: 1024, schema: { body: Token } }, (request, reply) => {
    const { token } = request.body;
    auth.verifyToken(token, request.raw);
    return reply
      .code(204)
      .headers({ 'cache-control': 'no-store', 'set-cookie': auth.cookieFor(token) })
      .send();
  });
}

/** Sends the page in the client's language, keeping the reply's status and headers. */
export function sendLoginPage(reply: FastifyReply): FastifyReply {
  const tags = acceptedLanguages(reply.request.headers['accept-language']);
  return reply
    .type('text/html; charset=utf-8')
    .header('cache-control', 'no-store')
    .send(cachedPage(resolveLocale('system', tags).language));
}

const pages = new Map<Language, string>();

/** Cached, because unauthenticated clients can request it. */
function cachedPage(language: Language): string {
  const page = pages.get(language) ?? renderPage(createTranslator({ language, locale: language }));
  pages.set(language, page);
  return page;
}

/** Returns BCP 47 tags by preference: `de-AT;q=0.8, en` → `en, de-AT`. */
function acceptedLanguages(header = ''): readonly string[] {
  const weighted = header
    .split(',')
    .slice(0, MAX_LANGUAGES)
    .map((part) => {
      const [tag = '', ...params] = part.split(';').map((piece) => piece.trim());
      const weight = params.find((piece) => piece.startsWith('q='))?.slice(2);
      return { tag, weight: weight === undefined ? 1 : Number(weight) };
    });
  return weighted
    .filter(({ weight }) => weight > 0)
    .toSorted((a, b) => b.weight - a.weight)
    .map(({ tag }) => tag);
}

const MAX_LANGUAGES = 20;

/** No escaping is needed: the page contains only catalogue text, never user input. */
const renderPage = ({ t, language }: Translator): string => `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>${t('device.title')}</title>
<style>
:root { color-scheme: light dark; }
body { font: 1rem/1.5 system-ui, sans-serif; max-width: 36rem; margin: 12vh auto; padding: 0 1rem; }
input, button { font: inherit; padding: 0.4rem 0.6rem; }
input { width: 100%; box-sizing: border-box; margin: 0.25rem 0 0.75rem; }
code { font-size: 0.95em; }
</style>
</head>
<body>
<main>
<h1>${t('device.heading')}</h1>
<p>${t('device.explained', { command: '<code>printraft devices add NAME</code>' })}</p>
<p role="status" id="status" data-moment="${t('device.moment')}" data-silent="${t('device.silent')}" data-401="${t('device.unknown')}" data-429="${t('device.tooMany')}"></p>
<form method="post" action="${SESSION_PATH}">
<label for="token">${t('device.token')}</label>
<input id="token" name="token" type="password" autocomplete="off" required maxlength="256">
<button>${t('device.submit')}</button>
</form>
<noscript><p>${t('device.noScript')}</p></noscript>
</main>
<script src="${SCRIPT_PATH}"></script>
</body>
</html>
`;

const SCRIPT = `'use strict';
(() => {
  const status = document.getElementById('status');
  const showStatus = (text) => { status.textContent = text; };
  const enter = () => location.replace('/');

  async function exchange(token) {
    showStatus(status.dataset.moment);
    try {
      const response = await fetch('${SESSION_PATH}', {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ token }),
      });
      if (response.ok) enter();
      else showStatus(status.dataset[response.status] ?? (await response.json()).error);
    } catch {
      showStatus(status.dataset.silent);
    }
  }

  const match = /^#token=(.+)$/.exec(location.hash);
  if (match !== null) {
    // First remove the token from the address bar and history.
    history.replaceState(null, '', location.pathname);
    exchange(match[1]);
  } else if (sessionStorage.getItem('printraft-entered') === null) {
    // Cross-site links omit the cookie, so retry from this origin, but only once.
    fetch('${SESSION_PATH}').then((response) => {
      if (!response.ok) return;
      sessionStorage.setItem('printraft-entered', 'yes');
      enter();
    }, () => undefined);
  } else sessionStorage.removeItem('printraft-entered');

  document.querySelector('form').addEventListener('submit', (event) => {
    event.preventDefault();
    const field = document.getElementById('token');
    exchange(field.value.trim().replace(/^.*#token=/, ''));
    field.value = '';
  });
})();
`;
