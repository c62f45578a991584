/** Redacts secrets and personal data from text, erring on the side of too much. Pure. */

/**
 * Matches `PR1-…` invitations, even if wrapped after a hyphen. Includes adjacent characters: a token may
 * contain `-Pr-` by chance, and the remainder would be too short to recognise.
 */
const INVITATION = /(?<![\w-])[\w-]*?\bPR[0-9OIL]?(?:\s*\p{Pd}\s*[0-9A-Z]+)+[\w-]*/giu;
const PEM = /-----BEGIN [^-]*-----[^]*?(?:-----END [^-]*-----|$)/g;
/** Keys, tokens and fingerprints: runs longer than any word. */
const LONG = /[A-Za-z0-9+/_=-]{24,}/g;
/** Paths are long too, but their segments are short. */
const isPath = (run: string) =>
  run.split('/').every((name) => name.length < 24) && !(run.length >= 40 && isMixed(run));
const isMixed = (text: string) => /[0-9+]/.test(text) && /[A-Z]/.test(text) && /[a-z]/.test(text);

/** Redacts keys, tokens and invitations. */
export function redactSecrets(text: string): string {
  return text
    .replace(PEM, '[key]')
    .replace(INVITATION, '[invitation]')
    .replace(LONG, (run) => (isPath(run) ? run : '[key]'));
}

const IPV4 = /\b\d{1,3}(?:\.\d{1,3}){3}\b(?::\d+)?/g;
const COLONS = /\[?[0-9a-f:]*:[0-9a-f:]+(?:%\w+)?(?:\](?::\d+)?)?/gi;
/** Excludes times of day, which have two separate colons. */
const isAddress = (run: string) => run.includes('::') || run.split(':').length > 4;
const LOCAL = /\b[\w-]+\.local\b\.?/gi;

/** Redacts secrets, network addresses and the user's home directory. */
export function anonymise(text: string, home: string): string {
  const withoutHome = home === '' ? text : text.replaceAll(home, '~');
  return redactSecrets(withoutHome)
    .replace(IPV4, '[address]')
    .replace(COLONS, (run) => (isAddress(run) ? '[address]' : run))
    .replace(LOCAL, '[address]');
}
