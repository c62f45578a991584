/** Formatters and input validation for onboarding. */
import { line } from '#shared/domain/text.ts';
import { type Address, parsePeerAddress } from '#shared/contract/address.ts';
import type { DiscoveredShop } from '#shared/contract/membership.ts';
import type { Translator } from '#shared/i18n/translator.ts';

/** Formats six digits as `123 456`, so that they are easy to compare or read aloud. */
export function groupDigits(digits: string): string {
  return digits.replace(/^(\d{3})(\d{3})$/, '$1 $2');
}

/** `Office, CNC-PC and 3 more`. */
export function formatWorkstationNames(
  { t, andList: all }: Pick<Translator, 't' | 'andList'>,
  { workstations }: Pick<DiscoveredShop, 'workstations'>,
): string {
  const names = workstations.map(({ name }) => name);
  if (names.length < 4) return all(names);
  const [first = '', second = ''] = names;
  return t('onboarding.discovered.more', { names: `${first}, ${second}`, count: names.length - 2 });
}

/** Returns, for example, `3 computers found, one at 192.168.1.7`. */
export function formatDiscoverySource(
  { t }: Pick<Translator, 't'>,
  { workstations }: Pick<DiscoveredShop, 'workstations'>,
): string {
  return t('onboarding.discovered.from', {
    count: workstations.length,
    host: workstations[0]?.address.host ?? '',
  });
}

/** A parsed value or an error message. */
export type ValidationResult<T> = Readonly<{ ok: true; value: T }> | Readonly<{ ok: false; message: string }>;

const MAX_NAME_LENGTH = 80;

/** Validates the name of a workstation or a new shop. A blank one gives `fallback`. */
export function checkName(
  { t }: Pick<Translator, 't'>,
  text: string,
  fallback: string,
): ValidationResult<string> {
  const { data } = line(MAX_NAME_LENGTH).safeParse(text.trim() || fallback);
  return data === undefined
    ? { ok: false, message: t('onboarding.name.invalid') }
    : { ok: true, value: data };
}

/** Parses a host with an optional port: `192.168.1.7`, `cnc-pc.local:7101`, `[fe80::1]:7100`. */
export function checkAddress({ t }: Pick<Translator, 't'>, text: string): ValidationResult<Address> {
  const value = parsePeerAddress(text);
  if (value !== null) return { ok: true, value };
  return { ok: false, message: t('onboarding.address.invalid') };
}
