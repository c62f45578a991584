/** Adds toasts and undo to this window's membership changes. */
import type { Action, Managed } from '../../shared/contract/membership.ts';
import type { Activity } from '../../shared/domain/model.ts';
import { forget, type MemberDeed, tellDone, useDeeds } from './done.ts';
import type { Manager } from './manager.ts';
import { filedFor, type Members, opposite, wayBack } from './member-deeds.ts';
import type { By, OwnDeeds } from './own-activity.ts';
import type { useReplica } from './replica.ts';

export type TellingManager = Manager &
  Readonly<{
    /** Undoes the change. Concurrent calls share one request. Never rejects. */
    takeBack: (deed: MemberDeed) => Promise<Managed>;
  }>;

type Replica = Pick<typeof useReplica, 'getState' | 'subscribe'>;

const OPEN = ['unavailable', 'unknownOutcome', 'internal'];
/** A joiner has three minutes to compare the digits and is admitted soon after. */
const JOINING_MS = 4 * 60_000;
/** The member list updates shortly after a change, unless the connection is lost. */
const TOLD_MS = 1_000;

export function tellingMembers(
  manager: Manager,
  { fromNow, filed, follow }: Pick<OwnDeeds, 'fromNow' | 'filed' | 'follow'>,
  replica: Replica,
): TellingManager {
  const members = (): Members => replica.getState().health?.members ?? [];
  const underWay = new Map<MemberDeed, Promise<Managed>>();

  const tell = (did: Activity, sent: Action, back: Action | null) => {
    if (back === null && 'id' in sent) forgetAbout(sent.id);
    tellDone({ id: did.id, did, undo: [did.id], member: { filed: did, sent, back } });
  };

  /**
   * Reports an approved joiner once it has also confirmed and become a member.
   * @param known ids of the earlier members
   */
  const tellJoined = async (sent: Action, by: By, known: readonly string[], end: number): Promise<void> => {
    const joined = await until(
      replica,
      () => members().find(({ id }) => !known.includes(id)),
      end - Date.now(),
    );
    if (joined === null) return;
    const { id, name } = joined;
    const found = await filed(by, ({ action, note }) => action === 'member.admit' && note === name);
    if (found === null || found === 'unread') await tellJoined(sent, by, [...known, id], end);
    else tell(found, sent, { action: 'remove', id });
  };

  /** Waits for a rename to reach the member list, which the next undo checks. */
  const untilNamed = async (done: Action): Promise<void> => {
    if (done.action !== 'rename') return;
    await until(
      replica,
      () => members().find(({ id, name }) => id === done.id && name === done.name),
      TOLD_MS,
    );
  };

  const letIn = async (action: Action): Promise<Managed> => {
    const by = fromNow();
    const known = members().map(({ id }) => id);
    const answer = await manager.manage(action);
    if (answer.ok) void tellJoined(action, by, known, Date.now() + JOINING_MS);
    return answer;
  };

  const takeBack = async (deed: MemberDeed): Promise<Managed> => {
    const { filed: original } = deed;
    const way = wayBack(deed, members());
    const answer = 'ok' in way ? way : await manager.manage(way);
    if (answer.ok || !OPEN.includes(answer.code)) forget(original.id);
    if (!answer.ok) return answer;
    tellDone({ id: `undo ${original.id}`, did: { original }, undo: [] });
    if (!('ok' in way)) await untilNamed(way);
    return answer;
  };

  return {
    async manage(action) {
      const before = members();
      const isIt = filedFor(action, before);
      if (isIt === null) return action.action === 'approve' ? letIn(action) : manager.manage(action);
      const by = fromNow();
      const sent = manager.manage(action);
      const tellIt = async (answer: Managed) => {
        const found = answer.ok ? await filed(by, isIt) : 'unread';
        if (found === 'unread') return false;
        await untilNamed(action);
        if (found !== null) tell(found, action, opposite(action, answer, before));
        return true;
      };
      follow(sent.then(tellIt));
      return sent;
    },
    takeBack(deed) {
      const taken = underWay.get(deed) ?? takeBack(deed).finally(() => underWay.delete(deed));
      underWay.set(deed, taken);
      // Another Ctrl+Z in the meantime should undo the previous action.
      follow(taken.then(() => true));
      return taken;
    },
  };
}

/** Drops the undo entries of a removed workstation or revoked invitation. */
function forgetAbout(gone: string): void {
  for (const [id, { back }] of useDeeds.getState().members)
    if (back !== null && 'id' in back && back.id === gone) forget(id);
}

/** Resolves with the first defined result of `find`, or null on timeout or if the shop changes. */
function until<T>(
  { getState, subscribe }: Replica,
  look: () => T | undefined,
  ms: number,
): Promise<T | null> {
  const shop = () => getState().health?.details.clusterId;
  const before = shop();
  return new Promise((resolve) => {
    const end = (found: T | null) => {
      stop();
      clearTimeout(timer);
      resolve(found);
    };
    const see = () => {
      const found = shop() === before ? look() : null;
      if (found !== undefined) end(found);
    };
    const stop = subscribe(see);
    const timer = setTimeout(() => end(null), ms);
    see();
  });
}
