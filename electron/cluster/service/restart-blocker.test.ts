import { expect, it } from 'vitest';
import type { Member, Mode } from '#shared/contract/health.ts';
import { restartBlocker } from './restart-blocker.ts';

const member = (name: string, rest: Partial<Member> = {}) =>
  ({ id: name, name, self: false, voter: true, reachable: true, ...rest }) as Member;
const self = member('B', { self: true });
const offline = (name: string) => member(name, { reachable: false });
const updated = (name: string, voter = true) =>
  member(name, { reachable: false, otherVersion: 'newer', voter });
const blocker = (mode: Mode, members: Member[], holder: string | null = null) =>
  restartBlocker({ mode, members, mayFail: 0 }, holder === null ? null : member(holder));

it('lets the second of three voters follow the first into a new format, although the first holds the lock', () => {
  expect(blocker('degraded', [updated('A'), self, member('C')], 'A')).toBeNull();
});

it('waits for a voter that has not come back in any format', () => {
  const members = [offline('A'), self, member('C')];
  expect(blocker('degraded', members, 'A')).toEqual({ reason: 'turn', names: ['A'] });
  expect(blocker('degraded', members)).toEqual({ reason: 'offline', names: ['A'] });
});

it('still takes turns with a workstation that is restarting', () => {
  expect(blocker('readOnly', [updated('A'), self, offline('C')], 'C')).toEqual({
    reason: 'turn',
    names: ['C'],
  });
});

it('keeps a working majority if the updated workstations could not carry on with this one', () => {
  const members = [updated('L', false), offline('A'), self, member('C')];
  expect(blocker('degraded', members)).toEqual({ reason: 'offline', names: ['A'] });
});

it('lets a workstation that the others have left behind restart at once', () => {
  expect(blocker('readOnly', [updated('A'), self, updated('C')], 'C')).toBeNull();
  expect(blocker('readOnly', [updated('A'), { ...self, voter: false }], 'A')).toBeNull();
});
