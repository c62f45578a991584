/** Decides whether a workstation may restart for an update now. Pure. */
import type { Health, Member } from '#shared/contract/health.ts';
import { isOffline } from '#shared/contract/health-messages.ts';
import type { RestartBlocker } from '#shared/contract/updates.ts';

type Shop = Pick<Health, 'mode' | 'members' | 'mayFail'>;

export const isWritable = ({ mode }: Shop): boolean => mode !== 'readOnly' && mode !== 'starting';

/** Whether the member has restarted with a newer data format. */
export const isUpdated = ({ members }: Shop, id: string): boolean =>
  members.some((member) => member.id === id && member.otherVersion === 'newer');

/** @param holder the member whose turn it is, if any */
export function restartBlocker(
  shop: Shop,
  holder: Pick<Member, 'id' | 'name'> | null,
): RestartBlocker | null {
  const { mode, members, mayFail } = shop;
  const self = members.find((member) => member.self);
  if (holder !== null && holder.id !== self?.id && !isUpdated(shop, holder.id))
    return { reason: 'turn', names: [holder.name] };
  // A shop of one or two has no vote to spare, so it may pause.
  const isNeeded = members.length > 2 && mayFail === 0 && self?.voter === true;
  if (isWritable(shop) && !isNeeded) return null;
  if (members.some(({ id }) => isUpdated(shop, id)) && (mode === 'readOnly' || completesMajority(shop)))
    return null;
  const names = members.filter(isOffline).map(({ name }) => name);
  return { reason: names.length > 0 ? 'offline' : 'unsettled', names };
}

/**
 * Whether the updated voters are a majority once this workstation joins them. With one of three updated, the second
 * must restart although the shop needs it, because the first cannot come back any other way.
 */
function completesMajority(shop: Shop): boolean {
  const voters = shop.members.filter(({ voter }) => voter);
  return voters.filter(({ id, self }) => self || isUpdated(shop, id)).length > voters.length / 2;
}
