/** Formatters for members and invitations. */
import type { Health, Member } from '../../shared/contract/health.ts';
import type { JoinRequest, OpenInvitation } from '../../shared/contract/membership.ts';
import type { Words } from '../../shared/words/words.ts';

/** Returns `3 days`, `2 hours` or `12 minutes`. Rounds down, so it never overstates the time left. */
export function leftWords({ t }: Pick<Words, 't'>, leftMs: number): string {
  const minutes = Math.max(0, Math.floor(leftMs / 60_000));
  if (minutes < 1) return t('shop.invitations.soon');
  if (minutes < 120) return t('shop.invitations.minutes', { count: minutes });
  const hours = Math.floor(minutes / 60);
  return hours < 48
    ? t('shop.invitations.hours', { count: hours })
    : t('shop.invitations.days', { count: Math.floor(hours / 24) });
}

/** Returns, for example, `2 uses left, expires in 3 days`. */
export function invitationWords(
  words: Pick<Words, 't'>,
  { usesLeft, leftMs }: Pick<OpenInvitation, 'usesLeft' | 'leftMs'>,
): string {
  const time = leftWords(words, leftMs);
  if (usesLeft === null) return words.t('shop.invitations.any', { time });
  return words.t('shop.invitations.uses', { count: usesLeft, time });
}

type State = Pick<Member, 'leaving' | 'reachable' | 'self' | 'lag' | 'diskHangs'>;

/**
 * Formats a member's reachability and lag.
 * @param noQuorum true if too few members are reachable to know the lag
 */
export function stateWords(
  { t, number }: Pick<Words, 't' | 'number'>,
  { leaving, reachable, self, lag, diskHangs }: State,
  cutOff: boolean,
): string {
  if (leaving) return t('shop.workstation.leaving');
  if (diskHangs) return t('shop.workstation.diskHangs');
  if (cutOff && reachable) return t(self ? 'shop.workstation.waits' : 'shop.workstation.reachable');
  if (!self && !reachable) return t('shop.workstation.silent');
  const counted = { count: lag ?? 0, number: number(lag ?? 0) };
  if (self) return lag ? t('shop.workstation.behind', counted) : t('shop.workstation.current');
  if (lag === null) return t('shop.workstation.notHeard');
  if (lag === 0) return t('shop.workstation.reachableCurrent');
  return t('shop.workstation.reachableBehind', counted);
}

/** The members and pending join requests. */
export type Company = Readonly<{
  members: readonly Pick<Member, 'id' | 'name' | 'reachable' | 'leaving'>[];
  requests: readonly Pick<JoinRequest, 'id' | 'name'>[];
}>;

export function companyOf({ members, membership }: Pick<Health, 'members' | 'membership'>): Company {
  return { members, requests: membership?.requests ?? [] };
}

/** Returns one screen reader announcement per change. */
export function changesWords({ t }: Pick<Words, 't'>, before: Company, now: Company): readonly string[] {
  const known = new Map(before.members.map((member) => [member.id, member]));
  const left = new Set(now.members.map(({ id }) => id));
  const asked = new Set(before.requests.map(({ id }) => id));
  return [
    ...now.requests.filter(({ id }) => !asked.has(id)).map(({ name }) => t('shop.announced.asks', { name })),
    ...now.members.flatMap(({ id, name, reachable, leaving }) => {
      const was = known.get(id);
      if (was === undefined) return [t('shop.announced.joined', { name })];
      if (leaving && !was.leaving) return [t('shop.announced.leaving', { name })];
      if (reachable === was.reachable) return [];
      return [t(reachable ? 'shop.announced.back' : 'shop.announced.lost', { name })];
    }),
    ...before.members.filter(({ id }) => !left.has(id)).map(({ name }) => t('shop.announced.gone', { name })),
  ];
}

/** Returns the option a select would show: the chosen one, else the first, else an empty string. */
export function chosenOf(others: readonly Readonly<{ id: string }>[], chosen: string): string {
  return others.some(({ id }) => id === chosen) ? chosen : (others[0]?.id ?? '');
}
