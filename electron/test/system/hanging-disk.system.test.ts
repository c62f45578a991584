/** A disk whose writes block indefinitely while the network keeps working. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { canCreateNetworks } from '../../cluster/discovery/testing/namespaces.ts';
import { stallableDisk } from '../support/stallable-disk.ts';
import { isActiveMember, createComputer, createInvitation, createNetwork } from '../support/lan-setup.ts';
import { LanWorkstation } from '../support/lan-workstation.ts';
import { DIST } from '../support/run-entry.ts';
import { until } from '../support/until.ts';

const CLI = join(DIST, 'node', 'printraft.js');
const TIMEOUT_MS = 60_000;

/** Starts workstations W-1 to W-`size`, each with a disk that can be made to hang. */
async function startShop(size: number) {
  const lan = createNetwork();
  const createNode = async (number: number) => {
    const { host, data } = await createComputer(lan, number);
    const disk = await stallableDisk();
    return { name: `W-${number}`, disk, workstation: new LanWorkstation(host, data, disk.setting) };
  };
  const first = await createNode(1);
  const running = first.workstation.start('--create', 'Northside', '--name', first.name);
  await until('a shop', () => isActiveMember(first.workstation, 1), TIMEOUT_MS);
  const text = await createInvitation(first.workstation, 'invitation');
  const others = await Promise.all(Array.from({ length: size - 1 }, (_, n) => createNode(n + 2)));
  for (const { name, workstation } of others) workstation.start('--join', text, '--name', name);
  return { first, others, running };
}

const waitForMode = (workstation: LanWorkstation, mode: string, limitMs = TIMEOUT_MS) =>
  until(mode, async () => (await workstation.membership())?.mode === mode, limitMs);

const add = (workstation: LanWorkstation, id: string) =>
  workstation.request('POST', '/api/v1/printers', { id, company: 'Prusa', model: 'MK4S' });

describe.runIf(canCreateNetworks)('a workstation whose disk hangs', () => {
  it('warns, rejects writes and recovers with the disk', async () => {
    const { first, running } = await startShop(1);
    const { workstation, disk } = first;
    disk.hang();
    const caught = add(workstation, 'caught');
    await waitForMode(workstation, 'readOnly');
    expect(await workstation.healthWarnings()).toContainEqual({ code: 'diskStalled' });
    expect(await add(workstation, 'refused')).toContain('the disk on this workstation is not responding');
    await caught;
    await workstation.host.run(process.execPath, [CLI, 'status']).waitForOutput(/Read-only/);

    disk.recover();
    await waitForMode(workstation, 'standalone');
    await running.waitForOutput(/A disk write took [\d.]+ s/);
    expect(await workstation.addPrinter('later')).toBe(true);
    expect(await workstation.request('GET', '/api/v1/printers')).not.toContain('refused');
  });

  it('still exits on SIGTERM', async () => {
    const { first, running } = await startShop(1);
    first.disk.hang();
    await add(first.workstation, 'caught');
    running.signal('SIGTERM');
    await until('the process to exit', () => !running.isRunning);
    await running.waitForOutput(/The disk is not responding/);
  });

  it('makes the shop read-only, with the reason, if it is needed for a majority', async () => {
    const { first, others } = await startShop(3);
    const all = [first, ...others];
    for (const { workstation } of all) await waitForMode(workstation, 'healthy');
    const { members = [] } = (await first.workstation.membership()) ?? {};
    const leader = all.find(({ name }) => name === members.find((node) => node.leader)?.name) ?? first;
    for (const node of all) if (node !== leader) node.disk.hang();
    await add(leader.workstation, 'caught');
    await waitForMode(leader.workstation, 'readOnly');
    expect(await add(leader.workstation, 'refused')).toContain('the disk on another workstation');
    expect(await leader.workstation.request('GET', '/api/v1/printers')).toBe('[]');
  });

  it('is reported by the others and replaced as a voter', async () => {
    const { first, others } = await startShop(4);
    const all = [first, ...others];
    const voters = await until(
      'three voters of four',
      async () => {
        const { members = [], mode } = (await first.workstation.membership()) ?? {};
        return members.length === 4 && mode === 'healthy' && members.filter(({ voter }) => voter);
      },
      TIMEOUT_MS,
    );
    const follower = voters.find(({ leader, self }) => !leader && !self);
    all.find(({ name }) => name === follower?.name)?.disk.hang();
    expect(await first.workstation.addPrinter('made')).toBe(true);
    await waitForMode(first.workstation, 'degraded');
    expect(await first.workstation.healthWarnings()).toContainEqual({
      code: 'peerDiskStalled',
      names: [follower?.name],
    });
    await first.workstation.host
      .run(process.execPath, [CLI, 'members'])
      .waitForOutput(/W-\d +disk full or not responding/);

    // Demotion takes a minute, as for an offline node.
    await waitForMode(first.workstation, 'healthy', 2 * TIMEOUT_MS);
    const { members = [] } = (await first.workstation.membership()) ?? {};
    expect(members.find(({ id }) => id === follower?.id)).toMatchObject({ reachable: true, voter: false });
  });
});
