/** Formatters for members and invitations. */
import type { Health, Member } from '#shared/contract/health.ts';
import type { JoinRequest, OpenInvitation } from '#shared/contract/membership.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';

/** Returns `3 days`, `2 hours` or `12 minutes`. Rounds down, so it never overstates the time left. */
export function formatTimeLeft({ t }: Pick<Translator, 't'>, leftMs: number): string {
  const minutes = Math.max(0, Math.floor(leftMs / MINUTE_MS));
  if (minutes < 1) return t('shop.invitations.soon');
  if (minutes < 120) return t('shop.invitations.minutes', { count: minutes });
  const hours = Math.floor(minutes / 60);
  return hours < 48
    ? t('shop.invitations.hours', { count: hours })
    : t('shop.invitations.days', { count: Math.floor(hours / 24) });
}

/** Returns, for example, `2 uses left, expires in 3 days`. */
export function formatInvitation(
  translator: Pick<Translator, 't'>,
  { usesLeft, leftMs }: Pick<OpenInvitation, 'usesLeft' | 'leftMs'>,
): string {
  const time = formatTimeLeft(translator, leftMs);
  if (usesLeft === null) return translator.t('shop.invitations.any', { time });
  return translator.t('shop.invitations.uses', { count: usesLeft, time });
}

type State = Pick<Member, 'leaving' | 'reachable' | 'otherVersion' | 'self' | 'lag' | 'diskStalled'>;

/**
 * Formats a member's reachability and lag.
 * @param noQuorum true if too few members are reachable to know the lag
 */
export function formatMemberStatus(
  { t, number }: Pick<Translator, 't' | 'number'>,
  { leaving, reachable, otherVersion, self, lag, diskStalled }: State,
  noQuorum: boolean,
  isDiskFull = false,
): string {
  if (leaving) return t('shop.workstation.leaving');
  if (otherVersion) return t(`shop.workstation.${otherVersion}`);
  if (diskStalled) return t(isDiskFull ? 'shop.workstation.diskFull' : 'shop.workstation.diskStalled');
  if (noQuorum && reachable) return t(self ? 'shop.workstation.waits' : 'shop.workstation.reachable');
  if (!self && !reachable) return t('shop.workstation.silent');
  const counted = { count: lag ?? 0, number: number(lag ?? 0) };
  if (self) return lag ? t('shop.workstation.behind', counted) : t('shop.workstation.current');
  if (lag === null) return t('shop.workstation.notHeard');
  if (lag === 0) return t('shop.workstation.reachableCurrent');
  return t('shop.workstation.reachableBehind', counted);
}

/** The members and pending join requests. */
export type MembershipSnapshot = Readonly<{
  members: readonly Pick<Member, 'id' | 'name' | 'reachable' | 'leaving'>[];
  requests: readonly Pick<JoinRequest, 'id' | 'name'>[];
}>;

export function toMembershipSnapshot({
  members,
  membership,
}: Pick<Health, 'members' | 'membership'>): MembershipSnapshot {
  return { members, requests: membership?.requests ?? [] };
}

/** Returns one screen reader announcement per change. */
export function formatMembershipChanges(
  { t }: Pick<Translator, 't'>,
  before: MembershipSnapshot,
  after: MembershipSnapshot,
): readonly string[] {
  const known = new Map(before.members.map((member) => [member.id, member]));
  const currentIds = new Set(after.members.map(({ id }) => id));
  const knownRequests = new Set(before.requests.map(({ id }) => id));
  return [
    ...after.requests
      .filter(({ id }) => !knownRequests.has(id))
      .map(({ name }) => t('shop.announced.asks', { name })),
    ...after.members.flatMap(({ id, name, reachable, leaving }) => {
      const previous = known.get(id);
      if (previous === undefined) return [t('shop.announced.joined', { name })];
      if (leaving && !previous.leaving) return [t('shop.announced.leaving', { name })];
      if (reachable === previous.reachable) return [];
      return [t(reachable ? 'shop.announced.back' : 'shop.announced.lost', { name })];
    }),
    ...before.members
      .filter(({ id }) => !currentIds.has(id))
      .map(({ name }) => t('shop.announced.gone', { name })),
  ];
}

/** Returns the option a select would show: the chosen one, else the first, else an empty string. */
export function selectedOrFirst(options: readonly Readonly<{ id: string }>[], chosen: string): string {
  return options.some(({ id }) => id === chosen) ? chosen : (options[0]?.id ?? '');
}
