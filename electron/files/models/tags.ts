/** Reads XML tag by tag, because a tree of a large mesh would not fit in memory. */
import { SlicedFileError } from '../slicer/errors.ts';
import { type Chunks, scanTokens } from './tokens.ts';

/** A comment, character data, the start of a declaration, or a tag. */
const MARKUP =
  /<!--[^]*?(?:-->|$)|<!\[CDATA\[[^]*?(?:\]\]>|$)|<(![A-Z])|<(\/?[\w.:-]+)((?:\s+[\w.:-]+\s*=\s*(?:"[^"<]*"|'[^'<]*'))*)\s*\/?>/g;
const ATTRIBUTE = /([\w.-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g;

export type Attributes = Partial<Record<string, string>>;

/** Visits each tag, as `name` or `/name`. Attributes lose their prefix. */
export function scanTags(
  chunks: Chunks,
  visit: (tag: string, attributes: Attributes) => void,
): Promise<void> {
  return scanTokens(chunks, MARKUP, ([, declaration, tag, text = '']) => {
    if (declaration) throw new SlicedFileError('unsafeArchive');
    const attributes: Attributes = {};
    for (const [, name = '', double, single] of text.matchAll(ATTRIBUTE)) attributes[name] = double ?? single;
    if (tag !== undefined) visit(tag, attributes);
  });
}
