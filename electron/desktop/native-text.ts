/** Sanitises untrusted text for native menus, tooltips and notifications. */
import { areIsolatesBalanced, withoutIsolates } from '#shared/i18n/bidi.ts';

/** Control characters, line breaks and bidi overrides, which could spoof a name or break the layout. */
const UNSAFE_CHARS = /[\p{Cc}\p{Zl}\p{Zp}\u200e\u200f\u202a-\u202e\u2066\u2067]+/gu;

/** Keeps the isolates around right-to-left names only if they are balanced. */
const dropUnbalancedIsolates = (text: string) => (areIsolatesBalanced(text) ? text : withoutIsolates(text));

/**
 * Returns a single line of at most `maxLength` UTF-16 units, cut at a grapheme boundary. Angle brackets
 * become look-alikes, because some Linux desktops parse tooltips and notifications as markup.
 */
export function sanitiseLine(text: string, maxLength: number): string {
  const line = dropUnbalancedIsolates(text.toWellFormed())
    .replace(UNSAFE_CHARS, ' ')
    .replaceAll('<', '‹')
    .replaceAll('>', '›')
    .replace(/ {2,}/g, ' ')
    .trim();
  if (line.length <= maxLength) return line;
  let prefix = '';
  for (const { segment } of new Intl.Segmenter().segment(line)) {
    if (prefix.length + segment.length >= maxLength) break;
    prefix += segment;
  }
  return dropUnbalancedIsolates(`${prefix.trimEnd()}…`);
}

/** Escapes `&`, which marks a mnemonic in menu labels. Electron escapes `_` itself. */
export function escapeMenuLabel(text: string): string {
  return text.replaceAll('&', '&&');
}
