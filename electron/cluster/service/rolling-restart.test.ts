import { expect, it, vi } from 'vitest';
import { type Health, type Member, NO_SHOP } from '#shared/contract/health.ts';
import { EMPTY_ROSTER, type Roster } from '../membership/roster/types.ts';
import { RollingRestart } from './rolling-restart.ts';

/** Workstation b, after a has taken its turn and come back with a newer format. */
function afterFirstUpdate(mode: Health['mode']) {
  const members = [
    { id: 'a', voter: true, reachable: false, otherVersion: 'newer' },
    { id: 'b', voter: true, reachable: true, self: true },
    { id: 'c', voter: true, reachable: mode !== 'readOnly' },
  ] as Member[];
  const roster = { ...EMPTY_ROSTER, members, restartLock: { id: 'a', until: 1_000 } } as unknown as Roster;
  const submit = vi.fn(() => Promise.resolve());
  const restart = new RollingRestart({
    self: 'b',
    roster: () => roster,
    age: () => 0,
    health: () => ({ ...NO_SHOP, mode, members }),
    submit,
    handOverVote: () => Promise.resolve(),
    releasePrinters: () => undefined,
    ownsPrinters: () => false,
    resume: () => undefined,
  });
  return { restart, submit };
}

it('ends the turn of a workstation that has come back with a newer format', () => {
  const { restart, submit } = afterFirstUpdate('degraded');
  restart.periodicTick();
  expect(submit).toHaveBeenCalledExactlyOnceWith({ type: 'roster.unlockRestart', id: 'a' });
});

it('restarts without a turn if the shop is read-only until this workstation is updated', async () => {
  const { restart, submit } = afterFirstUpdate('readOnly');
  expect(await restart.prepare({ signal: new AbortController().signal, onProgress: () => undefined })).toBe(
    true,
  );
  expect(submit).not.toHaveBeenCalled();
});
