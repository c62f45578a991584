/** Tests the CLI's membership commands against real workstations. */
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runCli } from '../../cli/testing/run-cli.ts';
import { freePorts } from '../support/free-ports.ts';
import { createTempDir, startEntry } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import { fetchAsOwner } from '../support/owner.ts';

type NodeAddresses = Readonly<{ address: string; peerAddress: string }>;

async function startNode(...flags: readonly string[]): Promise<NodeAddresses> {
  const [http = 0, peerPort = 0] = await freePorts(2);
  const node = { address: `127.0.0.1:${http}`, peerAddress: `127.0.0.1:${peerPort}` };
  const addressFlags = ['--http', node.address, '--link', node.peerAddress];
  const data = await createTempDir();
  await startEntry('headless', ['--data', data, ...addressFlags, ...flags]).waitForOutput(/ · http:\/\//);
  return node;
}

async function run({ address }: NodeAddresses, ...args: readonly string[]) {
  const { code, stdout, stderr } = await runCli(address, args);
  return { code, out: stdout, err: stderr };
}

async function json(node: NodeAddresses, ...args: readonly string[]): Promise<unknown> {
  const { code, out, err } = await run(node, ...args, '--json');
  expect([code, err]).toEqual([0, '']);
  return JSON.parse(out);
}

async function startOffice(): Promise<NodeAddresses> {
  const node = await startNode('--create', 'Northside', '--name', 'Office');
  // It accepts no requests until it has elected itself.
  await until(
    'the node to be ready',
    async () => (await fetchAsOwner(`http://${node.address}/api/v1/printers`)).ok,
  );
  return node;
}
const startJoiner = () => startNode('--name', 'CNC-PC');

describe('printraft', () => {
  it('admits a joiner only if the codes match', async () => {
    const member = await startOffice();
    const joiner = await startJoiner();
    expect((await run(joiner, 'members')).err).toMatch(/not in a shop yet/);
    const request = await run(joiner, 'shops', 'join', member.peerAddress);
    const [, digits = ''] = /Your code is (\d{6})/.exec(request.out) ?? [];
    expect(await json(member, 'requests')).toMatchObject([{ name: 'CNC-PC', digits }]);
    const other = digits === '000000' ? '111111' : '000000';
    expect(await run(member, 'requests', 'approve', 'CNC-PC', other)).toMatchObject({ code: 1, out: '' });
    expect(await run(joiner, 'shops', 'confirm', other)).toMatchObject({ code: 1, out: '' });
    expect((await run(member, 'requests', 'approve', 'CNC-PC', digits)).out).toBe('Approved CNC-PC.\n');
    expect((await run(joiner, 'shops', 'confirm', digits)).out).toBe(
      'This workstation is now part of Northside.\n',
    );
    expect(await json(joiner, 'members')).toMatchObject([{ name: 'Office' }, { name: 'CNC-PC', self: true }]);
  });

  it('invites, renames, pins and removes a member, revoking open invitations', async () => {
    const member = await startOffice();
    const joiner = await startJoiner();
    const invitation = (await json(member, 'invite', '--label', 'Ben', '--uses', '2')) as { text: string };
    expect(await json(member, 'invitations')).toMatchObject([{ label: 'Ben', usesLeft: 2 }]);
    expect((await run(joiner, 'shops', 'join-with', invitation.text)).out).toMatch(
      /is now part of Northside/,
    );
    expect((await run(member, 'members', 'rename', 'CNC-PC', 'Laser-PC')).code).toBe(0);
    expect((await run(member, 'members', 'rename', 'Laser-PC', 'Office')).err).toBe(
      'printraft: Another computer is already named "Office".\n',
    );
    expect((await run(member, 'members', 'pin', 'laser-pc')).out).toBe('Marked Laser-PC as always on.\n');
    expect(await json(member, 'members')).toMatchObject([{}, { name: 'Laser-PC', pinned: true }]);
    expect((await run(member, 'members', 'find', 'laser-pc', 'localhost')).out).toBe(
      'Connected to Laser-PC.\n',
    );
    expect((await run(member, 'members', 'leave', 'Laser-PC')).err).toMatch(/is not this workstation/);
    expect((await run(member, 'members', 'remove', 'Laser-PC')).code).toBe(0);
    expect(await json(member, 'invitations')).toEqual([]);
    expect((await run(member, 'members', 'leave', 'Office')).err).toMatch(/only computer/);
  });

  it('writes an owner-only key file and never overwrites one', async () => {
    const member = await startOffice();
    const path = join(await createTempDir(), 'shop.key');
    expect((await run(member, 'shop-key', path, '--days', '2')).out).toMatch(/valid for 2 days/);
    if (process.platform !== 'win32') expect((await stat(path)).mode & 0o777).toBe(0o600);
    const before = await readFile(path, 'utf8');
    expect((await run(member, 'shop-key', path)).err).toMatch(/the file already exists/);
    expect(await readFile(path, 'utf8')).toBe(before);
    expect(await json(member, 'invitations')).toHaveLength(1);
    expect((await run(member, 'shop-key', join(path, 'x'))).code).toBe(1);
  });
});
