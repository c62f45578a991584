/** What the page of a workstation without a shop makes of what it is told and of what is typed. Pure. */
import { line } from '../../shared/domain/text.ts';
import { type Address, readLinkAddress } from '../../shared/contract/address.ts';
import type { SeenShop } from '../../shared/contract/membership.ts';
import type { Words } from '../../shared/words/words.ts';

/** `123 456`: six digits that are compared by eye, or by ear. */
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

/** Where a shop was heard from: `3 workstations are seen, one at 192.168.1.7`. */
export function fromWords({ t }: Pick<Words, 't'>, { workstations }: Pick<SeenShop, 'workstations'>): string {
  return t('lobby.seen.from', { count: workstations.length, host: workstations[0]?.address.host ?? '' });
}

/** What a field holds, or in one sentence what is wrong with it. */
export type Checked<T> = Readonly<{ ok: true; value: T }> | Readonly<{ ok: false; sentence: string }>;

const NAME = 80;

/** A name of a workstation, or of a shop to be founded. */
export function checkName({ t }: Pick<Words, 't'>, of: 'name' | 'found', text: string): Checked<string> {
  const name = text.trim();
  if (name === '') return { ok: false, sentence: t(`lobby.${of}.empty`) };
  if (name.length > NAME) return { ok: false, sentence: t(`lobby.${of}.long`) };
  const checked = line(NAME).safeParse(name);
  return checked.success
    ? { ok: true, value: checked.data }
    : { ok: false, sentence: t(`lobby.${of}.strange`) };
}

/** `192.168.1.7`, `cnc-pc.local:7101`, `[fe80::1]:7100`: a host, and a port where it is not the usual one. */
export function checkAddress({ t }: Pick<Words, 't'>, text: string): Checked<Address> {
  const value = readLinkAddress(text);
  if (value !== null) return { ok: true, value };
  return { ok: false, sentence: t('lobby.address.wrong') };
}
