import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { Member } from '../../shared/contract/health.ts';
import { type Action, DONE, type Managed } from '../../shared/contract/membership.ts';
import type { Activity } from '../../shared/domain/model.ts';
import { readerOf } from '../testing/activity-reader.ts';
import { forgetDeeds, useDeeds } from './done.ts';
import { tellingMembers } from './telling-members.ts';
import { followOwn } from './own-activity.ts';
import { useReplica } from './replica.ts';

const HERE = { operator: 'Ada', workstation: 'Bench' } as const;
type Known = Pick<Member, 'id' | 'name' | 'pinned'>;

const laser = { id: 'n-2', name: 'Laser-PC', pinned: false };
let shop = 'ours';
const know = (...members: readonly Known[]) =>
  useReplica.setState({
    health: { members, details: { clusterId: shop } } as unknown as ReturnType<
      typeof useReplica.getState
    >['health'],
  });

/** Returns the activity action and note that the shop records for `action`. */
function filedOf(action: Action): [string, string] {
  if (action.action === 'rename') return ['member.rename', `Whatever → ${action.name}`];
  if (action.action === 'pin') return [action.pinned ? 'member.pin' : 'member.unpin', laser.name];
  if (action.action === 'invite') return ['member.invite', action.label];
  return [`member.${action.action}`, laser.name];
}

/** A fake workstation that records an activity for each successful action. */
function workstation() {
  const archive: Activity[] = [];
  const asked: Action[] = [];
  let answer: Managed = DONE;
  const file = (action: string, note = '') =>
    archive.push({
      id: String(archive.length + 1),
      at: 0,
      ...HERE,
      action,
      note,
      undoes: null,
      changes: [],
    });
  const deeds = followOwn(readerOf(archive), () => HERE);
  const manager = tellingMembers(
    {
      manage: async (action) => {
        await Promise.resolve();
        asked.push(action);
        if (answer.ok && action.action !== 'approve') file(...filedOf(action));
        if (answer.ok && action.action === 'rename')
          setTimeout(() => know({ ...laser, name: action.name }), 5);
        return answer;
      },
    },
    deeds,
    useReplica,
  );
  return { manager, asked, file, settled: deeds.settled, answers: (next: Managed) => (answer = next) };
}

const told = () => useDeeds.getState().told;
/** Returns the membership change behind the latest toast. */
const lastDeed = () => useDeeds.getState().members.get(told().at(-1)?.id ?? '');

beforeEach(() => {
  shop = 'ours';
  forgetDeeds();
  know(laser);
});

describe("withMembershipFeedback", () => {
  it.each<[Action, Action]>([
    [
      { action: 'rename', id: 'n-2', name: 'Office' },
      { action: 'rename', id: 'n-2', name: 'Laser-PC' },
    ],
    [
      { action: 'pin', id: 'n-2', pinned: true },
      { action: 'pin', id: 'n-2', pinned: false },
    ],
  ])("reports %j and undoes it with its inverse", async (action, opposite) => {
    const { manager, asked, settled } = workstation();
    await manager.manage(action);
    expect(await settled()).toBe(true);
    expect(told()).toMatchObject([{ id: '1', undo: ['1'] }]);
    expect(await manager.takeBack(lastDeed()!)).toEqual(DONE);
    expect(asked).toEqual([action, opposite]);
    expect(told()).toMatchObject([{ undo: [], did: { original: { id: '1' } } }]);
    expect(useDeeds.getState().undoable).toEqual([]);
  });

  it("undoes an invitation by revoking it", async () => {
    const { manager, asked, settled, answers } = workstation();
    answers({ ok: true, invitation: { id: 'i-7', text: 'PR1-', qr: null } });
    await manager.manage({ action: 'invite', kind: 'invitation', label: '', uses: 1, hours: 1 });
    await settled();
    await manager.takeBack(lastDeed()!);
    expect(asked[1]).toEqual({ action: 'revoke', id: 'i-7' });
  });

  it.each<Action>([
    { action: 'remove', id: 'n-2' },
    { action: 'replace', id: 'n-2', by: 'n-3' },
    { action: 'revoke', id: 'i-1' },
  ])("reports %j and refuses to undo it or skip over it", async (action) => {
    const { manager, asked, settled } = workstation();
    await manager.manage(action);
    await settled();
    expect(told()).toMatchObject([{ did: { action: `member.${action.action}` }, member: { back: null } }]);
    expect(useDeeds.getState().undoable).toEqual([['1']]);
    expect(await manager.takeBack(lastDeed()!)).toMatchObject({ ok: false, code: 'notUndoable' });
    expect([asked.length, useDeeds.getState().undoable]).toEqual([1, []]);
  });

  it("deduplicates concurrent undo requests", async () => {
    const { manager, asked, settled } = workstation();
    await manager.manage({ action: 'pin', id: 'n-2', pinned: true });
    await settled();
    const deed = lastDeed()!;
    expect(await Promise.all([manager.takeBack(deed), manager.takeBack(deed)])).toEqual([DONE, DONE]);
    expect(asked).toHaveLength(2);
  });

  it("waits for each name to update between consecutive undos", async () => {
    const { manager, asked, settled } = workstation();
    for (const name of ['Office', 'Front desk']) {
      await manager.manage({ action: 'rename', id: 'n-2', name });
      await settled();
    }
    const [first, second] = [...useDeeds.getState().members.values()];
    void manager.takeBack(second!);
    await settled();
    expect(await manager.takeBack(first!)).toEqual(DONE);
    expect(asked.at(-1)).toEqual({ action: 'rename', id: 'n-2', name: 'Laser-PC' });
  });

  it("does not report a refused change or make it undoable", async () => {
    const { manager, settled, answers } = workstation();
    answers({ ok: false, code: 'nameTaken', sentence: 'Taken.' });
    await manager.manage({ action: 'rename', id: 'n-2', name: 'Office' });
    expect(await settled()).toBe(false);
    expect(told()).toEqual([]);
  });

  it("does not undo a rename that has been superseded", async () => {
    const { manager, asked, settled } = workstation();
    await manager.manage({ action: 'rename', id: 'n-2', name: 'Office' });
    await settled();
    know({ ...laser, name: 'Front desk' });
    expect(await manager.takeBack(lastDeed()!)).toMatchObject({ ok: false, code: 'renamedSince' });
    expect(asked).toHaveLength(1);
    expect(useDeeds.getState().undoable).toEqual([]);
  });

  it("keeps a change undoable if the shop was unavailable", async () => {
    const { manager, settled, answers } = workstation();
    await manager.manage({ action: 'pin', id: 'n-2', pinned: true });
    await settled();
    answers({ ok: false, code: 'unavailable', sentence: 'Not done.' });
    await manager.takeBack(lastDeed()!);
    expect(useDeeds.getState().undoable).toEqual([['1']]);
  });

  it("reports an approved joiner once admitted, and ignores other joiners", async () => {
    const { manager, file } = workstation();
    await manager.manage({ action: 'approve', id: 'r-1' });
    file('member.join', 'Office');
    know(laser, { id: 'n-3', name: 'Office', pinned: false });
    expect(told()).toEqual([]);
    file('member.admit', 'CNC-PC');
    know(laser, { id: 'n-3', name: 'Office', pinned: false }, { id: 'n-4', name: 'CNC-PC', pinned: false });
    await vi.waitFor(() => expect(told()).toMatchObject([{ id: '2' }]));
    expect(lastDeed()?.back).toEqual({ action: 'remove', id: 'n-4' });
  });

  it("does not report a joiner in another shop", async () => {
    const { manager, file } = workstation();
    await manager.manage({ action: 'approve', id: 'r-1' });
    shop = 'theirs';
    file('member.admit', 'CNC-PC');
    know({ id: 'n-4', name: 'CNC-PC', pinned: false });
    await new Promise((resolve) => setTimeout(resolve, 5));
    expect(told()).toEqual([]);
  });
});
