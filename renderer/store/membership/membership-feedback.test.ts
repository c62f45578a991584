import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { Member } from '#shared/contract/health.ts';
import { type MembershipAction, DONE, type MembershipResult } from '#shared/contract/membership.ts';
import type { Activity } from '#shared/domain/model.ts';
import { fakeActivityReader } from '../../test/support/fake-activity-reader.ts';
import { resetUndoStore, useUndoStore } from '../undo/undo-store.ts';
import { withMembershipFeedback } from './membership-feedback.ts';
import { createActionTracker } from '../undo/action-tracker.ts';
import { useReplica } from '../replica/replica-store.ts';

const ACTOR = { operator: 'Ada', workstation: 'Bench' } as const;
type MemberSummary = Pick<Member, 'id' | 'name' | 'pinned'>;

const laser = { id: 'n-2', name: 'Laser-PC', pinned: false };
let shop = 'ours';
const setMembers = (...members: readonly MemberSummary[]) =>
  useReplica.setState({
    health: {
      members: [{ id: 'n-1', name: ACTOR.workstation, self: true }, ...members],
      details: { clusterId: shop },
    } as unknown as ReturnType<typeof useReplica.getState>['health'],
  });

/** Returns the activity action and note that the shop records for `action`. */
function activityFor(action: MembershipAction): [string, string] {
  if (action.action === 'rename') return ['member.rename', `Whatever → ${action.name}`];
  if (action.action === 'pin') return [action.pinned ? 'member.pin' : 'member.unpin', laser.name];
  if (action.action === 'invite') return ['member.invite', action.label];
  return [`member.${action.action}`, laser.name];
}

/** A fake workstation that records an activity for each successful action. */
function workstation() {
  const archive: Activity[] = [];
  const requests: MembershipAction[] = [];
  let answer: MembershipResult = DONE;
  const record = (action: string, note = '', operator: string = ACTOR.operator) =>
    archive.push({
      id: String(archive.length + 1),
      at: 0,
      ...ACTOR,
      operator,
      action,
      note,
      undoes: null,
      changes: [],
    });
  const tracker = createActionTracker();
  const membershipClient = withMembershipFeedback(
    {
      manage: async (action) => {
        await Promise.resolve();
        requests.push(action);
        if (!answer.ok || action.action === 'approve') return answer;
        if (action.action === 'rename') setTimeout(() => setMembers({ ...laser, name: action.name }), 5);
        return { ...answer, activityRange: [archive.length, record(...activityFor(action))] };
      },
    },
    fakeActivityReader(archive),
    tracker,
    useReplica,
    () => ACTOR.operator,
  );
  return {
    membershipClient,
    requests,
    record,
    settled: tracker.settled,
    answers: (next: MembershipResult) => (answer = next),
  };
}

const toast = () => useUndoStore.getState().toast;
/** Returns the membership change behind the latest toast. */
const lastChange = () => useUndoStore.getState().members.get(toast()?.id ?? '');

beforeEach(() => {
  shop = 'ours';
  resetUndoStore();
  setMembers(laser);
});

describe('withMembershipFeedback', () => {
  it.each<[MembershipAction, MembershipAction]>([
    [
      { action: 'rename', id: 'n-2', name: 'Office' },
      { action: 'rename', id: 'n-2', name: 'Laser-PC' },
    ],
    [
      { action: 'pin', id: 'n-2', pinned: true },
      { action: 'pin', id: 'n-2', pinned: false },
    ],
  ])('reports %j and undoes it with its inverse', async (action, inverse) => {
    const { membershipClient, requests, settled } = workstation();
    await membershipClient.manage(action);
    expect(await settled()).toBe(true);
    expect(toast()).toMatchObject({ id: '1', undo: ['1'] });
    expect(await membershipClient.undo(lastChange()!)).toMatchObject(DONE);
    expect(requests).toEqual([action, inverse]);
    expect(toast()).toMatchObject({ undo: [], subject: { original: { id: '1' } } });
    expect(useUndoStore.getState().undoable).toEqual([]);
  });

  it('undoes an invitation by revoking it', async () => {
    const { membershipClient, requests, settled, answers } = workstation();
    answers({ ok: true, invitation: { id: 'i-7', text: 'PR1-', qr: null } });
    await membershipClient.manage({ action: 'invite', kind: 'invitation', label: '', uses: 1, hours: 1 });
    await settled();
    await membershipClient.undo(lastChange()!);
    expect(requests[1]).toEqual({ action: 'revoke', id: 'i-7' });
  });

  it.each<MembershipAction>([
    { action: 'remove', id: 'n-2' },
    { action: 'replace', id: 'n-2', by: 'n-3' },
    { action: 'revoke', id: 'i-1' },
  ])('reports %j and refuses to undo it or skip over it', async (action) => {
    const { membershipClient, requests, settled } = workstation();
    await membershipClient.manage(action);
    await settled();
    expect(toast()).toMatchObject({
      subject: { action: `member.${action.action}` },
      member: { inverse: null },
    });
    expect(useUndoStore.getState().undoable).toEqual([['1']]);
    expect(await membershipClient.undo(lastChange()!)).toMatchObject({ ok: false, code: 'notUndoable' });
    expect([requests.length, useUndoStore.getState().undoable]).toEqual([1, []]);
  });

  it('deduplicates concurrent undo requests', async () => {
    const { membershipClient, requests, settled } = workstation();
    await membershipClient.manage({ action: 'pin', id: 'n-2', pinned: true });
    await settled();
    const change = lastChange()!;
    expect(await Promise.all([membershipClient.undo(change), membershipClient.undo(change)])).toMatchObject([
      DONE,
      DONE,
    ]);
    expect(requests).toHaveLength(2);
  });

  it('waits for each name to update between consecutive undos', async () => {
    const { membershipClient, requests, settled } = workstation();
    for (const name of ['Office', 'Front desk']) {
      await membershipClient.manage({ action: 'rename', id: 'n-2', name });
      await settled();
    }
    const [first, second] = [...useUndoStore.getState().members.values()];
    void membershipClient.undo(second!);
    await settled();
    expect(await membershipClient.undo(first!)).toMatchObject(DONE);
    expect(requests.at(-1)).toEqual({ action: 'rename', id: 'n-2', name: 'Laser-PC' });
  });

  it('does not report a refused change or make it undoable', async () => {
    const { membershipClient, settled, answers } = workstation();
    answers({ ok: false, code: 'nameTaken', message: 'Taken.' });
    await membershipClient.manage({ action: 'rename', id: 'n-2', name: 'Office' });
    expect(await settled()).toBe(false);
    expect(toast()).toBeNull();
  });

  it('does not undo a rename that has been superseded', async () => {
    const { membershipClient, requests, settled } = workstation();
    await membershipClient.manage({ action: 'rename', id: 'n-2', name: 'Office' });
    await settled();
    setMembers({ ...laser, name: 'Front desk' });
    expect(await membershipClient.undo(lastChange()!)).toMatchObject({ ok: false, code: 'renamedSince' });
    expect(requests).toHaveLength(1);
    expect(useUndoStore.getState().undoable).toEqual([]);
  });

  it('keeps a change undoable if the shop was unavailable', async () => {
    const { membershipClient, settled, answers } = workstation();
    await membershipClient.manage({ action: 'pin', id: 'n-2', pinned: true });
    await settled();
    answers({ ok: false, code: 'unavailable', message: 'Not done.' });
    await membershipClient.undo(lastChange()!);
    expect(useUndoStore.getState().undoable).toEqual([['1']]);
  });

  it('reports an approved joiner once admitted, and ignores other joiners', async () => {
    const { membershipClient, record } = workstation();
    await membershipClient.manage({ action: 'approve', id: 'r-1' });
    record('member.join', 'Office');
    setMembers(laser, { id: 'n-3', name: 'Office', pinned: false });
    expect(toast()).toBeNull();
    record('member.admit', 'CNC-PC');
    setMembers(
      laser,
      { id: 'n-3', name: 'Office', pinned: false },
      { id: 'n-4', name: 'CNC-PC', pinned: false },
    );
    await vi.waitFor(() => expect(toast()).toMatchObject({ id: '2' }));
    expect(lastChange()?.inverse).toEqual({ action: 'remove', id: 'n-4' });
  });

  it('does not report a joiner that someone else approved', async () => {
    const { membershipClient, record } = workstation();
    await membershipClient.manage({ action: 'approve', id: 'r-1' });
    record('member.admit', 'CNC-PC', 'Bo');
    setMembers(laser, { id: 'n-4', name: 'CNC-PC', pinned: false });
    await new Promise((resolve) => setTimeout(resolve, 5));
    expect(toast()).toBeNull();
  });

  it('does not report a joiner in another shop', async () => {
    const { membershipClient, record } = workstation();
    await membershipClient.manage({ action: 'approve', id: 'r-1' });
    shop = 'theirs';
    record('member.admit', 'CNC-PC');
    setMembers({ id: 'n-4', name: 'CNC-PC', pinned: false });
    await new Promise((resolve) => setTimeout(resolve, 5));
    expect(toast()).toBeNull();
  });
});
