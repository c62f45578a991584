/** Workstations on separate hosts restart, sleep and change address. */
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { mayMakeNetworks } from './discovery/testing/namespaces.ts';
import { type Computer, openShop, untilLed } from './faults/testing/lan-shop.ts';
import { operationOf } from './faults/testing/talk.ts';
import { belongs, computers, founded, invitation, network } from './testing/lan-people.ts';
import type { LanWorkstation } from './testing/lan-workstation.ts';
import { until } from './testing/until.ts';

const ORDERS = [
  [1, 2, 3, 4, 5],
  [5, 3, 1, 4, 2],
] as const;
/** Duration of load before and after the measured event. */
const BESIDE_MS = 1_500;
/** Limits in ms, far above typical results to allow for a busy machine. */
const AT_MOST = { untilMajorityWrites: 15_000, quit: 3_000, slept: 5_000 };
/** Allows for five processes sharing one machine. */
const PATIENCE_MS = 60_000;

const write = ({ workstation }: Pick<Computer, 'workstation'>, id: string) => workstation.adds(id);

async function leaderOf(computers: readonly Computer[]): Promise<Computer> {
  return until('a leader', async () => {
    const now = await computers[0]?.workstation.membership();
    const id = now?.members.find(({ leader }) => leader)?.id;
    return computers.find(({ number }) => id === `w-${number}`);
  });
}

/** Returns the longest gap, in ms, between writes acknowledged by `others` while `act` runs. */
async function pauseIn(others: readonly Computer[], act: () => Promise<unknown>) {
  const agents = others.map((computer, n) => computer.clients(n * 2, 2));
  await Promise.all(agents.map((agent) => agent.said(/"returned"/)));
  await pause(BESIDE_MS);
  await act();
  await pause(BESIDE_MS);
  for (const agent of agents) agent.endInput();
  await Promise.all(agents.map(({ ended }) => ended));
  const writes = agents
    .flatMap(({ stdout }) => stdout.trim().split('\n').map(operationOf))
    .filter(({ input }) => input.kind === 'write');
  const moments = writes
    .map(({ returned }) => returned)
    .filter(Number.isFinite)
    .sort((a, b) => a - b);
  const gaps = moments.slice(1).map((moment, n) => moment - (moments[n] ?? moment));
  return { ms: Math.round(Math.max(...gaps)), writes: writes.length };
}

describe.runIf(mayMakeNetworks)('five workstations', () => {
  it("accept writes once a majority has restarted, in any order", async () => {
    const computers = await openShop();
    for (const order of ORDERS) {
      await Promise.all(computers.map(({ workstation }) => workstation.stop()));
      const starts = order.flatMap((number) => computers.slice(number - 1, number).map((one) => one.start()));
      await Promise.all(starts.slice(0, 3));
      const began = performance.now();
      const id = `P-${order.join('')}`;
      await until('a write', async () => {
        const tries = await Promise.all(computers.map((computer) => write(computer, id)));
        return tries.some(Boolean);
      });
      const ms = Math.round(performance.now() - began);
      await Promise.all(starts);
      console.info(`started in order ${order.join(', ')}: a write ${ms} ms after the third started`);
      expect(ms).toBeLessThan(AT_MOST.untilMajorityWrites);
    }
  });

  it("pause only briefly when the leader quits or sleeps", async () => {
    const computers = await openShop();
    const quits = await leaderOf(computers);
    const staying = computers.filter((one) => one !== quits);
    const quit = await pauseIn(staying, () => quits.workstation.stop());
    console.info(`the leader quit: ${quit.ms} ms without a write, among ${quit.writes}`);
    expect(quit.ms).toBeLessThan(AT_MOST.quit);
    await quits.start();
    await untilLed(computers);

    const sleeps = await leaderOf(computers);
    const awake = computers.filter((one) => one !== sleeps);
    const slept = await pauseIn(awake, async () => {
      sleeps.signal('SIGUSR2');
      await until('another leader', async () => (await leaderOf(awake)) !== sleeps);
      sleeps.freeze();
    });
    console.info(`the leader slept: ${slept.ms} ms without a write, among ${slept.writes}`);
    expect(slept.ms).toBeLessThan(AT_MOST.slept);
    expect(await write(awake[0] ?? sleeps, 'meanwhile')).toBe(true);
    sleeps.thaw();
    await until('it has caught up', async () =>
      (await sleeps.workstation.ask('GET', '/api/v1/printers'))?.includes('meanwhile'),
    );
  });

  it("report which members they are waiting for until a majority is back", async () => {
    const computers = await openShop();
    const [first, second, ...off] = computers;
    if (first === undefined || second === undefined) throw new Error('Expected five workstations.');
    await Promise.all(off.map((one) => one.kill('program', Math.random)));
    const waiting = async () => (await first.workstation.membership())?.waitingFor;
    await until('it waits', async () => (await waiting())?.names.length === 3);
    expect(await waiting()).toEqual({ count: 1, names: ['W3', 'W4', 'W5'] });
    expect(await write(first, 'never')).toBe(false);
    expect(await first.workstation.ask('GET', '/NodeStatus')).not.toBeNull();
    await off[0]?.start();
    await until('it works again', () => write(first, 'again'));
    expect(await waiting()).toBeNull();
  });
});

describe.runIf(mayMakeNetworks)("three workstations using discovery", () => {
  it("find and record the new address of a member, whether it changed while stopped or running", async () => {
    const lan = network();
    const first = await founded(lan);
    const [second, moved] = (await computers(lan, [2, 3])) as [LanWorkstation, LanWorkstation];
    const text = await invitation(first, 'invitation', 5);
    second.start('--join', text, '--name', 'CNC-PC');
    moved.start('--join', text, '--name', 'Laser-PC');
    const all = [first, second, moved];
    const areThree = async () => (await Promise.all(all.map((one) => belongs(one, 3)))).every(Boolean);
    await until('three members', areThree, PATIENCE_MS);

    const isKnownAt = (host: string) => async () => {
      const told = await Promise.all([first, second].map((one) => one.membership()));
      return told.every((now) => {
        const row = now?.members.find(({ name }) => name === 'Laser-PC');
        return row?.reachable === true && row.link?.host === host;
      });
    };
    await moved.stop();
    expect(await write({ workstation: first }, 'P-off')).toBe(true);
    moved.host.readdress('10.77.0.77/24');
    const began = performance.now();
    moved.start();
    const printers = () => moved.ask('GET', '/api/v1/printers');
    await until('it has what it missed', async () => (await printers())?.includes('P-off'), PATIENCE_MS);
    const back = Math.round(performance.now() - began);
    await until('all know', isKnownAt('10.77.0.77'), PATIENCE_MS);
    const known = Math.round(performance.now() - began);
    console.info(`with a new address up to date ${back} ms after the start, known to all after ${known} ms`);

    moved.host.readdress('10.77.0.78/24');
    const again = performance.now();
    await until('all know', isKnownAt('10.77.0.78'), PATIENCE_MS);
    console.info(
      `a new address while running is known to all after ${Math.round(performance.now() - again)} ms`,
    );
    expect(await write({ workstation: moved }, 'P-moved')).toBe(true);
  });
});
