/** Formatters and input validation for onboarding. */
import { line } from '../../shared/domain/text.ts';
import { type Address, readLinkAddress } from '../../shared/contract/address.ts';
import type { SeenShop } from '../../shared/contract/membership.ts';
import type { Words } from '../../shared/words/words.ts';

/** Formats six digits as `123 456`, so that they are easy to compare or read aloud. */
export function grouped(digits: string): string {
  return digits.replace(/^(\d{3})(\d{3})$/, '$1 $2');
}

/** `Office, CNC-PC and 3 more`. */
export function workstationWords(
  { t, all }: Pick<Words, 't' | 'all'>,
  { workstations }: Pick<SeenShop, 'workstations'>,
): string {
  const names = workstations.map(({ name }) => name);
  if (names.length < 4) return all(names);
  const [first = '', second = ''] = names;
  return t('lobby.seen.more', { names: `${first}, ${second}`, count: names.length - 2 });
}

/** Returns, for example, `3 workstations found, one at 192.168.1.7`. */
export function fromWords({ t }: Pick<Words, 't'>, { workstations }: Pick<SeenShop, 'workstations'>): string {
  return t('lobby.seen.from', { count: workstations.length, host: workstations[0]?.address.host ?? '' });
}

/** A parsed value or an error message. */
export type Checked<T> = Readonly<{ ok: true; value: T }> | Readonly<{ ok: false; sentence: string }>;

const NAME = 80;

/** Validates the name of a workstation or a new shop. */
export function checkName({ t }: Pick<Words, 't'>, of: 'name' | 'found', text: string): Checked<string> {
  const name = text.trim();
  if (name === '') return { ok: false, sentence: t(`lobby.${of}.empty`) };
  if (name.length > NAME) return { ok: false, sentence: t(`lobby.${of}.long`) };
  const checked = line(NAME).safeParse(name);
  return checked.success
    ? { ok: true, value: checked.data }
    : { ok: false, sentence: t(`lobby.${of}.strange`) };
}

/** Parses a host with an optional port: `192.168.1.7`, `cnc-pc.local:7101`, `[fe80::1]:7100`. */
export function checkAddress({ t }: Pick<Words, 't'>, text: string): Checked<Address> {
  const value = readLinkAddress(text);
  if (value !== null) return { ok: true, value };
  return { ok: false, sentence: t('lobby.address.wrong') };
}
