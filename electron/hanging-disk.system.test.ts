/** A disk whose writes block indefinitely while the network keeps working. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { mayMakeNetworks } from './discovery/testing/namespaces.ts';
import { hangingDisk } from './testing/hanging-disk.ts';
import { belongs, computer, invitation, network } from './testing/lan-people.ts';
import { LanWorkstation } from './testing/lan-workstation.ts';
import { DIST } from './testing/run-entry.ts';
import { until } from './testing/until.ts';

const CLI = join(DIST, 'node', 'printraft.js');
const PATIENCE_MS = 60_000;

/** Starts workstations W-1 to W-`size`, each with a disk that can be made to hang. */
async function shopOf(size: number) {
  const lan = network();
  const equip = async (number: number) => {
    const [{ host, data }, disk] = [await computer(lan, number), await hangingDisk()];
    return { name: `W-${number}`, disk, workstation: new LanWorkstation(host, data, disk.setting) };
  };
  const first = await equip(1);
  const running = first.workstation.start('--found', 'Northside', '--name', first.name);
  await until('a shop', () => belongs(first.workstation, 1), PATIENCE_MS);
  const text = await invitation(first.workstation, 'invitation');
  const others = await Promise.all(Array.from({ length: size - 1 }, (_, n) => equip(n + 2)));
  for (const { name, workstation } of others) workstation.start('--join', text, '--name', name);
  return { first, others, running };
}

const untilMode = (workstation: LanWorkstation, mode: string, limitMs = PATIENCE_MS) =>
  until(mode, async () => (await workstation.membership())?.mode === mode, limitMs);

const add = (workstation: LanWorkstation, id: string) =>
  workstation.ask('POST', '/api/v1/printers', { id, company: 'Prusa', model: 'MK4S' });

describe.runIf(mayMakeNetworks)('a workstation whose disk hangs', () => {
  it("warns, rejects writes and recovers with the disk", async () => {
    const { first, running } = await shopOf(1);
    const { workstation, disk } = first;
    disk.hang();
    const caught = add(workstation, 'caught');
    await untilMode(workstation, 'readingOnly');
    expect(await workstation.findings()).toContainEqual({ code: 'diskHangs' });
    expect(await add(workstation, 'refused')).toContain('the disk of this workstation does not answer');
    await caught;
    await workstation.host.run(process.execPath, [CLI, 'status']).said(/Read-only/);

    disk.recover();
    await untilMode(workstation, 'alone');
    await running.said(/A disk write took [\d.]+ s/);
    expect(await workstation.adds('later')).toBe(true);
    expect(await workstation.ask('GET', '/api/v1/printers')).not.toContain('refused');
  });

  it("still exits on SIGTERM", async () => {
    const { first, running } = await shopOf(1);
    first.disk.hang();
    await add(first.workstation, 'caught');
    running.signal('SIGTERM');
    await until('its end', () => !running.isRunning);
    await running.said(/The disk is not responding/);
  });

  it("makes the shop read-only, with the reason, if it is needed for a majority", async () => {
    const { first, others } = await shopOf(3);
    const all = [first, ...others];
    for (const { workstation } of all) await untilMode(workstation, 'well');
    const { members = [] } = (await first.workstation.membership()) ?? {};
    const leader = all.find(({ name }) => name === members.find((one) => one.leader)?.name) ?? first;
    for (const one of all) if (one !== leader) one.disk.hang();
    await add(leader.workstation, 'caught');
    await untilMode(leader.workstation, 'readingOnly');
    expect(await add(leader.workstation, 'refused')).toContain('the disk of another workstation');
    expect(await leader.workstation.ask('GET', '/api/v1/printers')).toBe('[]\n');
  });

  it("is reported by the others and replaced as a voter", async () => {
    const { first, others } = await shopOf(4);
    const all = [first, ...others];
    const voters = await until(
      'three voters of four',
      async () => {
        const { members = [], mode } = (await first.workstation.membership()) ?? {};
        return members.length === 4 && mode === 'well' && members.filter(({ voter }) => voter);
      },
      PATIENCE_MS,
    );
    const follower = voters.find(({ leader, self }) => !leader && !self);
    all.find(({ name }) => name === follower?.name)?.disk.hang();
    expect(await first.workstation.adds('made')).toBe(true);
    await untilMode(first.workstation, 'degraded');
    expect(await first.workstation.findings()).toContainEqual({ code: 'disksHang', names: [follower?.name] });
    await first.workstation.host.run(process.execPath, [CLI, 'members']).said(/W-\d +disk not responding/);

    // Demotion takes a minute, as for an offline node.
    await untilMode(first.workstation, 'well', 2 * PATIENCE_MS);
    const { members = [] } = (await first.workstation.membership()) ?? {};
    expect(members.find(({ id }) => id === follower?.id)).toMatchObject({ reachable: true, voter: false });
  }, 240_000);
});
