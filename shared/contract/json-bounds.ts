/** JSON is parsed in one go, for a time that goes by what is in it: 6 MB of `{}` or of `[` take seconds, and of records a tenth of one. */

/** Objects and lists. Spoolman's spools come to some 50,000 in a file of the largest size. */
const MAX_CONTAINERS = 100_000;
/** Commas between values; some 300,000 there. */
const MAX_SEPARATORS = 500_000;

const [QUOTE, BACKSLASH, COMMA, BRACKET, BRACE] = Array.from('"\\,[{', (sign) => sign.charCodeAt(0));

/** Whether a text has more values than are parsed at once. Takes a few ms a megabyte; the text need not be JSON. */
export function hasTooManyValues(text: string): boolean {
  if (text.length <= MAX_CONTAINERS) return false;
  let [containers, separators, isQuoted] = [0, 0, false];
  for (let at = 0; at < text.length; at += 1) {
    const sign = text.charCodeAt(at);
    if (sign === QUOTE) isQuoted = !isQuoted;
    else if (isQuoted) at += sign === BACKSLASH ? 1 : 0;
    else if (sign === COMMA) separators += 1;
    else if (sign === BRACKET || sign === BRACE) containers += 1;
  }
  return containers > MAX_CONTAINERS || separators > MAX_SEPARATORS;
}
