/** Adds toasts and undo to this window's membership changes. */
import type { MembershipAction, MembershipResult } from '#shared/contract/membership.ts';
import type { Activity } from '#shared/domain/model.ts';
import { removeUndoable, type MemberChange, reportCompleted, useUndoStore } from '../undo/undo-store.ts';
import type { MembershipClient } from './membership-client.ts';
import { type Members, inverseAction, resolveUndoAction } from './inverse-actions.ts';
import { type ArchiveReader, readActivity } from '../archive/archive-reader.ts';
import type { ActionTracker } from '../undo/action-tracker.ts';
import type { useReplica } from '../replica/replica-store.ts';

export type UndoableMembershipClient = MembershipClient &
  Readonly<{
    /** Undoes the change. Concurrent calls share one request. Never rejects. */
    undo: (change: MemberChange) => Promise<MembershipResult>;
  }>;

type Replica = Pick<typeof useReplica, 'getState' | 'subscribe'>;

/** The actions that get a toast as soon as they are answered. */
const REPORTED: readonly MembershipAction['action'][] = [
  'rename',
  'pin',
  'remove',
  'replace',
  'invite',
  'revoke',
];
const RETRYABLE_CODES = ['unavailable', 'unknownOutcome', 'internal'];
/** A joiner has three minutes to compare the digits and is admitted soon after. */
const JOIN_TIMEOUT_MS = 4 * 60_000;
/** The member list updates shortly after a change, unless the connection is lost. */
const MEMBER_UPDATE_TIMEOUT_MS = 1_000;

export function withMembershipFeedback(
  client: MembershipClient,
  reader: ArchiveReader,
  { track }: ActionTracker,
  replica: Replica,
  operator: () => string,
): UndoableMembershipClient {
  const members = (): Members => replica.getState().health?.members ?? [];
  const undosInFlight = new Map<MemberChange, Promise<MembershipResult>>();

  const report = (subject: Activity, sent: MembershipAction, inverse: MembershipAction | null) => {
    if (inverse === null && 'id' in sent) dropUndoEntriesFor(sent.id);
    reportCompleted({
      id: subject.id,
      subject,
      undo: [subject.id],
      member: { activity: subject, sent, inverse },
    });
  };

  /**
   * Reports an approved joiner once it has also confirmed and become a member. The approval is answered before
   * that, so it has no activity range.
   * @param known ids of the earlier members
   */
  const reportJoined = async (
    sent: MembershipAction,
    known: readonly string[],
    end: number,
  ): Promise<void> => {
    const joined = await waitFor(
      replica,
      () => members().find(({ id }) => !known.includes(id)),
      end - Date.now(),
    );
    if (joined === null) return;
    const { id, name } = joined;
    const self = replica.getState().health?.members.find(({ self }) => self);
    const latest = await reader.page('activity', null).catch(() => null);
    const found = latest?.records.find(({ action, note }) => action === 'member.admit' && note === name);
    if (found?.operator !== operator() || found.workstation !== self?.name)
      await reportJoined(sent, [...known, id], end);
    else report(found, sent, { action: 'remove', id });
  };

  /** Waits for a rename to reach the member list, which the next undo checks. */
  const waitForRename = async (done: MembershipAction): Promise<void> => {
    if (done.action !== 'rename') return;
    await waitFor(
      replica,
      () => members().find(({ id, name }) => id === done.id && name === done.name),
      MEMBER_UPDATE_TIMEOUT_MS,
    );
  };

  const approve = async (action: MembershipAction): Promise<MembershipResult> => {
    const known = members().map(({ id }) => id);
    const answer = await client.manage(action);
    if (answer.ok) void reportJoined(action, known, Date.now() + JOIN_TIMEOUT_MS);
    return answer;
  };

  const undo = async (change: MemberChange): Promise<MembershipResult> => {
    const { activity: original } = change;
    const inverse = resolveUndoAction(change, members());
    const answer = 'ok' in inverse ? inverse : await client.manage(inverse);
    if (answer.ok || !RETRYABLE_CODES.includes(answer.code)) removeUndoable(original.id);
    if (!answer.ok) return answer;
    reportCompleted({ id: `undo ${original.id}`, subject: { original }, undo: [] });
    if (!('ok' in inverse)) await waitForRename(inverse);
    return answer;
  };

  return {
    async manage(action) {
      const before = members();
      if (action.action === 'approve') return approve(action);
      if (!REPORTED.includes(action.action)) return client.manage(action);
      const sent = client.manage(action);
      const reportResult = async (answer: MembershipResult) => {
        if (!answer.ok) return false;
        if (answer.activityRange === undefined) return true;
        const activity = await readActivity(reader, answer.activityRange[1]);
        if (activity === null) return false;
        await waitForRename(action);
        report(activity, action, inverseAction(action, answer, before));
        return true;
      };
      track(sent.then(reportResult));
      return sent;
    },
    undo(change) {
      const result = undosInFlight.get(change) ?? undo(change).finally(() => undosInFlight.delete(change));
      undosInFlight.set(change, result);
      // Another Ctrl+Z in the meantime should undo the previous action.
      track(result.then(() => true));
      return result;
    },
  };
}

/** Drops the undo entries of a removed workstation or revoked invitation. */
function dropUndoEntriesFor(removedId: string): void {
  for (const [id, { inverse }] of useUndoStore.getState().members)
    if (inverse !== null && 'id' in inverse && inverse.id === removedId) removeUndoable(id);
}

/** Resolves with the first defined result of `find`, or null on timeout or if the shop changes. */
function waitFor<T>(
  { getState, subscribe }: Replica,
  find: () => T | undefined,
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
    const check = () => {
      const found = shop() === before ? find() : null;
      if (found !== undefined) end(found);
    };
    const stop = subscribe(check);
    const timer = setTimeout(() => end(null), ms);
    check();
  });
}
