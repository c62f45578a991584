import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { NO_SHOP } from '#shared/contract/health.ts';
import type { UnjoinedState } from '#shared/contract/membership.ts';
import { type MembershipResponse, toMembershipResponse } from '#shared/contract/membership-rest.ts';
import { listen, runCli } from '../testing/run-cli.ts';

const member = (id: string, name: string) => ({
  id,
  name,
  self: id === 'a',
  voter: true,
  leader: false,
  reachable: id !== 'c',
  http: null,
  peerAddress: { host: '10.0.0.7', port: 7100 },
  lag: 0,
  pinned: id === 'a',
  leaving: false,
  diskStalled: false,
});
const stateWith = (fields: Partial<MembershipResponse>): MembershipResponse => ({
  ...toMembershipResponse(NO_SHOP),
  ...fields,
});
const joined = stateWith({
  shop: 'Northside',
  members: [member('a', 'Office'), member('b', 'Laser \u001b[2J'), member('c', 'CNC')],
  membership: {
    requests: [
      { id: 'r1', name: 'Twin', host: '10.0.0.8', digits: '111111' },
      { id: 'r2', name: 'twin', host: '10.0.0.9', digits: '222222' },
    ],
    invitations: [{ id: 'i1', label: 'Ben', kind: 'invitation', usesLeft: 1, leftMs: 1 }],
    reasons: [],
  },
});
const unjoined: UnjoinedState = { name: 'PC', shops: [], joining: { phase: 'idle' }, former: null };

/** Runs a command against a server that returns `state` and records the actions it receives. */
async function cli(line: string, state = joined) {
  const actions: unknown[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      if (body !== '') actions.push(JSON.parse(body));
      response.end(
        JSON.stringify(body === '' ? state : { ok: true, invitation: { id: 'i2', qr: null, text: 'PR1-X' } }),
      );
    });
  });
  return { ...(await runCli(`127.0.0.1:${await listen(server)}`, line.split(' '))), actions };
}

describe('in a shop', () => {
  it.each([
    ['members rename OFFICE Front', { action: 'rename', id: 'a', name: 'Front' }],
    ['members pin b', { action: 'pin', id: 'b', pinned: true }],
    ['members unpin b', { action: 'pin', id: 'b', pinned: false }],
    ['members find cnc pc:7200', { action: 'find', id: 'c', address: { host: 'pc', port: 7200 } }],
    ['members remove CNC', { action: 'remove', id: 'c' }],
    ['members replace CNC b', { action: 'replace', id: 'c', by: 'b' }],
    ['members leave Office', { action: 'leave' }],
    ['requests approve r2 222222', { action: 'approve', id: 'r2' }],
    ['requests decline r1', { action: 'decline', id: 'r1' }],
    ['invite', { action: 'invite', label: '', uses: 1, hours: 24 }],
    ['invite --uses any --hours 0.5 --label Ann', { label: 'Ann', uses: null, hours: 0.5 }],
    ['warnings clear 5f3a', { action: 'clearWarning', id: '5f3a' }],
    ['invitations withdraw ben', { action: 'revoke', id: 'i1' }],
  ])('%s sends its action', async (line, action) => {
    expect(await cli(line)).toMatchObject({ code: 0, stderr: '', actions: [action] });
  });

  it.each([
    ['members pin Attic', 'No workstation named "Attic"'],
    ['members leave CNC', 'is not this workstation'],
    ['requests decline Twin', 'More than one join request is named "Twin"'],
    ['requests approve r2 111111', 'The codes do not match'],
    ['shops join x', 'already in the shop "Northside"'],
  ])('%s exits with 1 and sends nothing', async (line, message) => {
    const result = await cli(line);
    expect(result).toMatchObject({ code: 1, actions: [] });
    expect(result.stderr).toContain(message);
  });

  it('lists workstations and escapes their names', async () => {
    expect((await cli('members')).stdout.split('\n')).toEqual([
      'WORKSTATION      STATE          ALWAYS ON  ADDRESS        ID',
      'Office           this computer  yes        10.0.0.7:7100  a',
      'Laser \\u{1b}[2J  up to date     –          10.0.0.7:7100  b',
      'CNC              offline        –          10.0.0.7:7100  c',
      '',
    ]);
  });

  it('refers to the leader for voter change history', async () => {
    const members = [member('a', 'Office'), { ...member('b', 'Laser'), leader: true }];
    expect((await cli('members reasons', { ...joined, members })).stdout).toContain('on the leader, Laser.');
  });

  it('shows <1 for an invitation in its last hour', async () => {
    expect((await cli('invitations')).stdout).toMatch(/Ben +text +1 +<1 +i1/);
  });
});

describe('not in a shop', () => {
  const comparing = (confirmed: boolean) =>
    stateWith({
      unjoined: {
        ...unjoined,
        joining: { phase: 'compare', shop: 'Northside', member: 'Office', digits: '012345', confirmed },
      },
    });

  it.each([
    ['shops join pc:7200', { action: 'joinAt', name: 'PC', address: { host: 'pc', port: 7200 } }],
    ['shops join-with PR1-X', { action: 'joinWith', name: 'PC', invitation: 'PR1-X' }],
    ['shops create Southside --name Front', { action: 'create', name: 'Front', shop: 'Southside' }],
    ['shops create Southside --name Front', { action: 'create', name: 'Front', shop: 'Southside' }],
    ['shops confirm 012345', { action: 'confirm' }],
    ['shops cancel', { action: 'cancel' }],
    ['shops start-over', { action: 'startOver' }],
  ])('%s sends its action', async (line, action) => {
    expect(await cli(line, comparing(false))).toMatchObject({ code: 0, stderr: '', actions: [action] });
  });

  it.each(['members', 'invite', 'shops confirm 999999'])(
    '%s exits with 1 and sends nothing',
    async (line) => {
      expect(await cli(line, comparing(false))).toMatchObject({ code: 1, actions: [] });
    },
  );

  it('joins with an invitation from stdin, and retries the always-on mark until there is a leader', async () => {
    const actions: unknown[] = [];
    const server = createServer((request, response) => {
      void text(request).then((body) => {
        if (body === '') return response.end(JSON.stringify(actions.length > 0 ? joined : comparing(false)));
        if (actions.push(JSON.parse(body)) === 2) return response.writeHead(503).end();
        return response.end(JSON.stringify({ ok: true, invitation: null }));
      });
    });
    const result = await runCli(`127.0.0.1:${await listen(server)}`, ['join', '--always-on'], 'PR1-X\n');
    expect(result).toMatchObject({ code: 0, stderr: '' });
    const pin = { action: 'pin', id: 'a', pinned: true };
    expect(actions).toEqual([{ action: 'joinWith', name: 'PC', invitation: 'PR1-X' }, pin, pin]);
  });

  it('refuses to join without an invitation', async () => {
    expect(await cli('join', comparing(false))).toMatchObject({ code: 2, actions: [] });
  });

  it.each([
    ['windows', 'make the network private'],
    ['macos', 'Privacy & Security > Local Network'],
    ['linux', 'sudo ufw allow 7100/tcp'],
  ] as const)('names the firewall at both ends when it finds no shop from %s', async (system, advice) => {
    const { stdout } = await cli('shops', stateWith({ unjoined, system }));
    expect(stdout).toMatch(
      new RegExp(`^No shops found on this network.\\n.*${advice}.*\\nThe other computer’s firewall`),
    );
  });

  it('shows the next step of joining', async () => {
    expect((await cli('shops', comparing(false))).stdout).toContain('printraft shops confirm 012345');
    expect((await cli('shops', comparing(true))).stdout).toContain('to approve code 012345');
  });
});

it('says where diverged records are and how to clear the warning', async () => {
  const state = stateWith({
    warnings: [{ code: 'diverged', id: '5f3a', name: 'CNC', file: '/data/a.json' }],
  });
  expect((await cli('warnings', state)).stdout).toMatch(/CNC.*\/data\/a\.json.*warnings clear 5f3a/);
});
