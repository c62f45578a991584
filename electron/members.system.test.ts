/** Tests the CLI's membership commands against real workstations. */
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runCli } from './cli/testing/run-cli.ts';
import { freePorts } from './testing/free-ports.ts';
import { emptyPlace, started } from './testing/place.ts';
import { until } from './testing/until.ts';

type Place = Readonly<{ address: string; link: string }>;

async function workstation(...flags: readonly string[]): Promise<Place> {
  const [http = 0, link = 0] = await freePorts(2);
  const place = { address: `127.0.0.1:${http}`, link: `127.0.0.1:${link}` };
  const at = ['--http', place.address, '--link', place.link];
  const data = await emptyPlace();
  await started('headless', ['--data', data, ...at, ...flags]).said(/ · http:\/\//);
  return place;
}

async function run({ address }: Place, ...args: readonly string[]) {
  const { code, stdout, stderr } = await runCli(address, args);
  return { code, out: stdout, err: stderr };
}

async function json(place: Place, ...args: readonly string[]): Promise<unknown> {
  const { code, out, err } = await run(place, ...args, '--json');
  expect([code, err]).toEqual([0, '']);
  return JSON.parse(out);
}

async function office(): Promise<Place> {
  const place = await workstation('--found', 'Northside', '--name', 'Office');
  // It accepts no requests until it has elected itself.
  await until('it works', async () => (await fetch(`http://${place.address}/api/v1/printers`)).ok);
  return place;
}
const newcomer = () => workstation('--name', 'CNC-PC');

describe('printraft', () => {
  it("admits a joiner only if the codes match", async () => {
    const [member, fresh] = [await office(), await newcomer()];
    expect((await run(fresh, 'members')).err).toMatch(/not in a shop yet/);
    const asked = await run(fresh, 'shops', 'join', member.link);
    const [, digits = ''] = /Your code is (\d{6})/.exec(asked.out) ?? [];
    expect(await json(member, 'requests')).toMatchObject([{ name: 'CNC-PC', digits }]);
    const other = digits === '000000' ? '111111' : '000000';
    expect(await run(member, 'requests', 'approve', 'CNC-PC', other)).toMatchObject({ code: 1, out: '' });
    expect(await run(fresh, 'shops', 'confirm', other)).toMatchObject({ code: 1, out: '' });
    expect((await run(member, 'requests', 'approve', 'CNC-PC', digits)).out).toBe('Approved CNC-PC.\n');
    expect((await run(fresh, 'shops', 'confirm', digits)).out).toBe(
      'This workstation is now part of Northside.\n',
    );
    expect(await json(fresh, 'members')).toMatchObject([{ name: 'Office' }, { name: 'CNC-PC', self: true }]);
  });

  it("invites, renames, pins and removes a member, revoking open invitations", async () => {
    const [member, fresh] = [await office(), await newcomer()];
    const made = (await json(member, 'invite', '--label', 'Ben', '--uses', '2')) as { text: string };
    expect(await json(member, 'invitations')).toMatchObject([{ label: 'Ben', usesLeft: 2 }]);
    expect((await run(fresh, 'shops', 'join-with', made.text)).out).toMatch(/is now part of Northside/);
    expect((await run(member, 'members', 'rename', 'CNC-PC', 'Laser-PC')).code).toBe(0);
    expect((await run(member, 'members', 'rename', 'Laser-PC', 'Office')).err).toBe(
      'printraft: Another workstation is already named "Office".\n',
    );
    expect((await run(member, 'members', 'pin', 'laser-pc')).out).toBe('Marked Laser-PC as always on.\n');
    expect(await json(member, 'members')).toMatchObject([{}, { name: 'Laser-PC', pinned: true }]);
    expect((await run(member, 'members', 'find', 'laser-pc', 'localhost')).out).toBe(
      'Connected to Laser-PC.\n',
    );
    expect((await run(member, 'members', 'leave', 'Laser-PC')).err).toMatch(/is not this workstation/);
    expect((await run(member, 'members', 'remove', 'Laser-PC')).code).toBe(0);
    expect(await json(member, 'invitations')).toEqual([]);
    expect((await run(member, 'members', 'leave', 'Office')).err).toMatch(/only workstation/);
  });

  it("writes an owner-only key file and never overwrites one", async () => {
    const member = await office();
    const path = join(await emptyPlace(), 'shop.key');
    expect((await run(member, 'shop-key', path, '--days', '2')).out).toMatch(/valid for 2 days/);
    if (process.platform !== 'win32') expect((await stat(path)).mode & 0o777).toBe(0o600);
    const before = await readFile(path, 'utf8');
    expect((await run(member, 'shop-key', path)).err).toMatch(/the file already exists/);
    expect(await readFile(path, 'utf8')).toBe(before);
    expect(await json(member, 'invitations')).toHaveLength(1);
    expect((await run(member, 'shop-key', join(path, 'x'))).code).toBe(1);
  });
});
