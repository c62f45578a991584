/** Takes out of texts what nobody else may read, or need read. Rather too much than too little. Pure. */

/**
 * Invitations, also where a line is broken behind a hyphen: `PR1-…`. With all that clings to them: a token may have
 * `-Pr-` in it by chance, and what was left of it would be too short to be known for one.
 */
const INVITATION = /(?<![\w-])[\w-]*?\bPR[0-9OIL]?(?:\s*\p{Pd}\s*[0-9A-Z]+)+[\w-]*/giu;
const PEM = /-----BEGIN [^-]*-----[^]*?(?:-----END [^-]*-----|$)/g;
/** Keys, tokens and fingerprints: more letters in a row than words have. */
const LONG = /[A-Za-z0-9+/_=-]{24,}/g;
/** Paths are long too, but of names that are not. */
const isPath = (run: string) =>
  run.split('/').every((name) => name.length < 24) && !(run.length >= 40 && isMixed(run));
const isMixed = (text: string) => /[0-9+]/.test(text) && /[A-Z]/.test(text) && /[a-z]/.test(text);

/** Without secrets: keys, tokens, invitations. */
export function withoutSecrets(text: string): string {
  return text
    .replace(PEM, '[key]')
    .replace(INVITATION, '[invitation]')
    .replace(LONG, (run) => (isPath(run) ? run : '[key]'));
}

const IPV4 = /\b\d{1,3}(?:\.\d{1,3}){3}\b(?::\d+)?/g;
const COLONS = /\[?[0-9a-f:]*:[0-9a-f:]+(?:%\w+)?(?:\](?::\d+)?)?/gi;
/** A time of day has two colons, apart. */
const isAddress = (run: string) => run.includes('::') || run.split(':').length > 4;
const LOCAL = /\b[\w-]+\.local\b\.?/gi;

/**
 * Without secrets, nor whose computer it is: addresses, and the way to its user's folder.
 * @param home of the user
 */
export function withoutTraces(text: string, home: string): string {
  const homeless = home === '' ? text : text.replaceAll(home, '~');
  return withoutSecrets(homeless)
    .replace(IPV4, '[address]')
    .replace(COLONS, (run) => (isAddress(run) ? '[address]' : run))
    .replace(LOCAL, '[address]');
}
