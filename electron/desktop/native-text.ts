/** Sanitises untrusted text for native menus, tooltips and notifications. */
import { areIsolatesWhole, withoutIsolates } from '../../shared/words/isolate.ts';

/** Control characters, line breaks and bidi overrides, which could spoof a name or break the layout. */
const UNFIT = /[\p{Cc}\p{Zl}\p{Zp}\u200e\u200f\u202a-\u202e\u2066\u2067]+/gu;

/** Keeps the isolates around right-to-left names only if they are balanced. */
const withWhole = (text: string) => (areIsolatesWhole(text) ? text : withoutIsolates(text));

/**
 * Returns a single line of at most `maxLength` UTF-16 units, cut at a grapheme boundary. Angle brackets
 * become look-alikes, because some Linux desktops parse tooltips and notifications as markup.
 */
export function oneLine(text: string, most: number): string {
  const line = withWhole(text.toWellFormed())
    .replace(UNFIT, ' ')
    .replaceAll('<', '‹')
    .replaceAll('>', '›')
    .replace(/ {2,}/g, ' ')
    .trim();
  if (line.length <= most) return line;
  let kept = '';
  for (const { segment } of new Intl.Segmenter().segment(line)) {
    if (kept.length + segment.length >= most) break;
    kept += segment;
  }
  return withWhole(`${kept.trimEnd()}…`);
}

/** Escapes `&`, which marks a mnemonic in menu labels. Electron escapes `_` itself. */
export function asLabel(text: string): string {
  return text.replaceAll('&', '&&');
}
