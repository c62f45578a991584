/** The text in a spool's QR code. */
import type { Shop, Spool } from '#shared/domain/model.ts';

/** Shorter input could come from a person's fingers. */
export const MIN_CODE_LENGTH = 3;

const SPOOLMAN_PREFIX = 'web+spoolman:s-';
/** Spoolman's labels hold either its own scheme or the address of the spool's page. */
const SPOOLMAN_CODE = /^(?:web\+spoolman:s-|https?:\/\/.+\/spool\/show\/)(\d+)$/i;

/** The spool's id, or its Spoolman code if a scanner could not type the id reliably. */
export function codeOf({ id, spoolman }: Spool): string {
  return id.length >= MIN_CODE_LENGTH && /^[\w.-]+$/.test(id) ? id : `${SPOOLMAN_PREFIX}${spoolman.id}`;
}

/** Finds the spool of a scanned code. Case is ignored, because Caps Lock also affects a scanner. */
export function findSpool(spools: Shop['spools'], code: string): Spool | undefined {
  const all = [...spools.values()];
  const number = SPOOLMAN_CODE.exec(code)?.[1];
  if (number === undefined)
    return spools.get(code) ?? all.find(({ id }) => id.toLowerCase() === code.toLowerCase());
  // An imported spool keeps its old label, even if another spool already had its number.
  return spools.get(`S-SM-${number}`) ?? all.find(({ spoolman }) => spoolman.id === Number(number));
}

export function couldStartCode(spools: Shop['spools'], text: string): boolean {
  return [SPOOLMAN_PREFIX, ...spools.keys()].some((code) =>
    code.toLowerCase().startsWith(text.toLowerCase()),
  );
}

/** The punctuation that codes contain, without and with Shift. */
const US_KEYS: Readonly<Partial<Record<string, string>>> = {
  Minus: '-_',
  Equal: '=+',
  Semicolon: ';:',
  Period: '.>',
  Slash: '/?',
};

/** What a key means in the US layout, which scanners use by default. On a German computer, their `-` arrives as `ß`. */
export function usCharacter({
  code,
  key,
  shiftKey,
}: Readonly<{ code: string; key: string; shiftKey: boolean }>): string {
  const character = /^(?:Key|Digit)(.)$/.exec(code)?.[1];
  return (shiftKey ? character : character?.toLowerCase()) ?? US_KEYS[code]?.[Number(shiftKey)] ?? key;
}
