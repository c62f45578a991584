/** The script-free error page that replaces the UI, and its recovery actions. */
import type { Translator } from '#shared/i18n/translator.ts';
import { SCHEME, ERROR_PAGE_HOST } from './origin.ts';
import type { ErrorDescription } from './startup-error.ts';

export const ERROR_PAGE_URL = `${SCHEME}://${ERROR_PAGE_HOST}/`;

const RECOVERY_ACTIONS = ['again', 'startOver', 'quit'] as const;
export type RecoveryAction = (typeof RECOVERY_ACTIONS)[number];

/** Returns the action for one of the page's links, or null for any other URL. */
export const parseRecoveryAction = (url: string): RecoveryAction | null =>
  RECOVERY_ACTIONS.find((action) => url === ERROR_PAGE_URL + action) ?? null;

const ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

function escapeHtml(text: string): string {
  return text.replace(/[&<>"]/g, (character) => ESCAPES[character] ?? character);
}

export function renderErrorPage(
  { t, locale }: Pick<Translator, 't' | 'locale'>,
  { message, help, canStartOver, isWaiting, progress, ...page }: ErrorDescription,
): string {
  const isOffered = { again: !isWaiting, startOver: canStartOver, quit: true };
  const links = RECOVERY_ACTIONS.filter((action) => isOffered[action]).map(
    (action) => `<a href="${ERROR_PAGE_URL}${action}">${escapeHtml(t(`desktop.error.${action}`))}</a>`,
  );
  const title = escapeHtml(page.title ?? t(isWaiting ? 'desktop.error.waiting' : 'desktop.error.title'));
  const bar = progress
    ? `\n<progress aria-label="${title}" value="${progress.step - 0.5}" max="${progress.steps}"></progress>`
    : '';
  return `<!doctype html>
<html lang="${escapeHtml(locale)}">
<meta charset="utf-8">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style>${STYLE}</style>
<main>
<h1>${title}</h1>${bar}
<p role="alert">${escapeHtml(message)}</p>${help === '' ? '' : `\n<p class="help">${escapeHtml(help)}</p>`}
<p>${escapeHtml(t(canStartOver ? 'desktop.error.onlyWorkstation' : 'desktop.error.safe'))}</p>
<nav>${links.join(' ')}</nav>
</main>
</html>
`;
}

/** Duplicates the UI's colour tokens, because its style sheet may be unavailable. */
const STYLE = `
:root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif;
  --page: light-dark(#f3f2ee, #161514); --text: light-dark(#1f1e1c, #edebe6); --muted: light-dark(#5f5b54, #aaa69d);
  --line: light-dark(#918d83, #7a766e); --strong: light-dark(#24221f, #edebe6); --on-strong: light-dark(#faf9f6, #1c1b19);
  --focus: light-dark(#1c5fd0, #83aefc); }
body { margin: 0; min-height: 100vh; display: grid; place-items: center; background: var(--page); color: var(--text); }
main { max-width: 34rem; padding: 2rem; }
h1 { font-size: 1.4rem; margin: 0 0 .75rem; }
p { margin: 0 0 .75rem; overflow-wrap: anywhere; }
p + p { color: var(--muted); }
p.help { color: var(--text); }
progress { width: 100%; margin: 0 0 .75rem; accent-color: var(--strong); }
nav { display: flex; gap: .75rem; margin-top: 1.5rem; }
a { padding: .45rem 1rem; border: 1px solid var(--line); border-radius: 6px; color: inherit; text-decoration: none; }
a:first-child { background: var(--strong); border-color: var(--strong); color: var(--on-strong); }
a:focus-visible { outline: 2px solid var(--focus); outline-offset: 2px; }
`;
