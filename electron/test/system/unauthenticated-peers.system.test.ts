/** Tests a shop against attackers and former members, using virtual hosts and real sockets. */
import { cp, readdir, readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Host, canCreateNetworks, type Switch } from '../../cluster/discovery/testing/namespaces.ts';
import {
  isActiveMember,
  createComputer,
  bootstrapShop,
  createInvitation,
  createNetwork,
} from '../support/lan-setup.ts';
import { LanWorkstation } from '../support/lan-workstation.ts';
import { createTempDir } from '../support/fixtures.ts';
import { canSniff, sniff } from '../support/sniffer.ts';
import { until } from '../support/until.ts';

const CLOCK_OFF = fileURLToPath(new URL('../support/clock-offset.cjs', import.meta.url));
const YEAR_MS = 365 * 24 * 3_600_000;

const add = (workstation: LanWorkstation, id: string) => workstation.addPrinter(id);
const hasPrinter = async (workstation: LanWorkstation, id: string) =>
  (await workstation.request('GET', '/api/v1/printers'))?.includes(id);

const reportsClone = async (workstation: LanWorkstation) =>
  /copied from another computer/.test((await workstation.membership())?.unjoined?.former?.message ?? '');

/** Adds a workstation to the shop by invitation. */
async function addMember(lan: Switch, number: number, first: LanWorkstation, members: number) {
  const node = await createComputer(lan, number);
  node.start('--join', await createInvitation(first, 'invitation', 1), '--name', `PC-${number}`);
  await until(
    'the join to complete',
    async () => (await isActiveMember(first, members)) && isActiveMember(node, members),
  );
  return node;
}

/** A bare host on the LAN. */
function bareHost(lan: Switch, number: number): Host {
  const host = new Host();
  onTestFinished(() => host.remove());
  host.plug(lan, `10.77.0.${number}/24`);
  return host;
}

async function readAllFiles(directory: string): Promise<string> {
  const names = await readdir(directory, { recursive: true, withFileTypes: true });
  const files = names.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  return (await Promise.all(files.map((file) => readFile(file, 'latin1')))).join('\n');
}

describe.runIf(canCreateNetworks)('an attacker on the LAN', () => {
  it.runIf(canSniff)('cannot read records, invitations or keys from captured packets', async () => {
    const lan = createNetwork();
    const tap = await sniff(lan, join(await createTempDir(), 'packets'));
    const first = await bootstrapShop(lan);
    const text = await createInvitation(first, 'invitation', 1);
    const second = await createComputer(lan, 2);
    second.start('--join', text, '--name', 'CNC-PC');
    await until(
      'the join to complete',
      async () => (await isActiveMember(first, 2)) && isActiveMember(second, 2),
    );
    expect(await add(first, 'Zeppelin-9000')).toBe(true);
    await until('the write to replicate', () => hasPrinter(second, 'Zeppelin-9000'));
    // Control: check that the capture does see plaintext.
    const plain = `const s = require('dgram').createSocket('udp4'); s.send('in plain sight', 9, '10.77.0.1', () => s.close())`;
    await bareHost(lan, 9).run(process.execPath, ['-e', plain]).ended;
    const captured = (await tap.upTo('in plain sight')).toString('latin1');
    expect(captured.length).toBeGreaterThan(10_000);
    for (const secret of ['Zeppelin', 'MK4S', 'printer.create', 'PRIVATE KEY', text.slice(4, 40)])
      expect(captured).not.toContain(secret);
  });

  it('cannot block writes by flooding the ports with garbage', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const second = await addMember(lan, 2, first, 2);
    const flood = `
      const { randomBytes } = require('crypto');
      const udp = require('dgram').createSocket('udp4');
      setInterval(() => { for (let n = 0; n < 50; n++) udp.send(randomBytes(1 + Math.floor(Math.random() * 1200)), 5353, '10.77.0.1'); }, 5);
      const again = () => {
        const socket = require('net').connect(7100, '10.77.0.1', () => socket.write(randomBytes(4096)));
        socket.on('error', () => {}).on('close', () => setTimeout(again, 5));
      };
      for (let n = 0; n < 300; n++) again();
      setTimeout(() => console.log('flooding'), 500);
    `;
    const attacker = bareHost(lan, 9).run(process.execPath, ['-e', flood]);
    await attacker.waitForOutput(/flooding/);
    let slowest = 0;
    for (let n = 0; n < 20; n += 1) {
      const startedAt = performance.now();
      expect(await add(n % 2 === 0 ? first : second, `P-${n}`)).toBe(true);
      slowest = Math.max(slowest, performance.now() - startedAt);
    }
    await until('the write to replicate', () => hasPrinter(second, 'P-18'));
    console.info(`under the flood the slowest of 20 writes took ${Math.round(slowest)} ms`);
    // Far above the typical time, to allow for a busy machine.
    expect(slowest).toBeLessThan(15_000);
  });

  it('cannot abuse shop names: invalid ones are refused and markup stays text', async () => {
    const lan = createNetwork();
    const node = await createComputer(lan, 1);
    await node.start('--name', 'Office').waitForOutput(/no shop yet/);
    for (const shop of ['x'.repeat(10_000), '', 'a\u001b[2Jb']) {
      const refused = await node.manage({ action: 'create', shop, name: 'Office' });
      expect(refused).toMatchObject({ ok: false });
      expect(JSON.stringify(refused).length).toBeLessThan(300);
    }
    const shop = '<img src=x onerror=alert(1)> 株式会社';
    expect(await node.manage({ action: 'create', shop, name: 'Office' })).toMatchObject({ ok: true });
    const other = await createComputer(lan, 2);
    await other.start('--name', 'office').waitForOutput(/no shop yet/);
    await until(
      'the shop to be discovered',
      async () => (await other.membership())?.unjoined?.shops[0]?.shop === shop,
    );
    const text = await createInvitation(node, 'invitation', 1);
    await other.manage({ action: 'joinWith', name: 'office', invitation: text });
    await until(
      'the join to complete',
      async () => (await isActiveMember(node, 2)) && isActiveMember(other, 2),
    );
    // Duplicate names get a suffix so that users can tell them apart.
    expect((await node.membership())?.members.map(({ name }) => name)).toEqual(['Office', 'office 2']);
  });
});

describe.runIf(canCreateNetworks)('a member', () => {
  it('receives nothing more if removed while frozen with open connections', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const second = await addMember(lan, 2, first, 2);
    expect(await add(first, 'before')).toBe(true);
    await until('the write to replicate', () => hasPrinter(second, 'before'));
    second.signal('SIGSTOP');
    const row = (await first.membership())?.members.find(({ name }) => name === 'PC-2');
    expect(await first.manage({ action: 'remove', id: row?.id ?? '' })).toMatchObject({ ok: true });
    await until('the removal', async () => (await first.membership())?.members.length === 1);
    expect(await add(first, 'behind-its-back')).toBe(true);
    second.signal('SIGCONT');
    await until('the removal notice', async () => (await second.membership())?.unjoined?.former);
    const stored = await readAllFiles(second.data);
    expect(stored).toContain('before');
    expect(stored).not.toContain('behind-its-back');
  });

  it('keeps working while a clone of its disk is refused with advice', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const second = await addMember(lan, 2, first, 2);
    await second.stop();
    const copy = await createComputer(lan, 3);
    await cp(second.data, copy.data, { recursive: true });
    second.start();
    await until(
      'the node to return',
      async () => (await isActiveMember(second, 2)) && add(second, 'by the first'),
    );
    copy.start();
    await until('the clone to be refused', () => reportsClone(copy));
    expect((await copy.membership())?.unjoined?.former?.message).toMatch(/Start over and rejoin the shop/);
    // Restarts must not let the clone overtake the original.
    await copy.stop();
    copy.start();
    await until('the clone to stay refused', () => reportsClone(copy));
    expect(await add(second, 'and it goes on')).toBe(true);
    expect(await isActiveMember(first, 2)).toBe(true);
  });

  it('yields to the most recent boot if its disk was cloned while running', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const second = await addMember(lan, 2, first, 2);
    expect(await add(second, 'before')).toBe(true);
    const copy = await createComputer(lan, 3);
    // Skip the lock, because these hosts share a PID namespace. A temporary file may be renamed during the copy.
    const filter = (path: string) => !path.endsWith('.tmp');
    for (const part of ['identity', 'records', 'shop.json'])
      await cp(join(second.data, part), join(copy.data, part), { recursive: true, filter });
    copy.start();
    await until('the original to be refused', () => reportsClone(second));
    await until('the shop to stay available', () => add(copy, 'after'));
    expect(await hasPrinter(first, 'after')).toBe(true);
  });

  it.each([-YEAR_MS, YEAR_MS])('joins, works and restarts with its clock off by %d ms', async (ms) => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const dir = await createTempDir();
    const host = bareHost(lan, 2);
    const clock = join(dir, 'clock');
    await writeFile(clock, `${ms}`);
    const setting = { node: ['--require', CLOCK_OFF], env: { PRINTRAFT_CLOCK_FILE: clock } };
    const second = new LanWorkstation(host, join(dir, 'data'), setting);
    second.start('--join', await createInvitation(first, 'invitation', 1), '--name', 'CNC-PC');
    await until(
      'the join to complete',
      async () => (await isActiveMember(first, 2)) && isActiveMember(second, 2),
    );
    expect(await add(second, 'off')).toBe(true);
    await second.stop();
    second.start();
    await until(
      'the node to return',
      async () => (await isActiveMember(second, 2)) && hasPrinter(second, 'off'),
    );
  });
});
