/** Workstations on separate hosts restart, sleep and change address. */
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { SEED } from '#shared/testing/depth.ts';
import { Random } from '../../cluster/raft/testing/random.ts';
import { canCreateNetworks } from '../../cluster/discovery/testing/namespaces.ts';
import { type Computer, openShop, waitForLeader } from '../faults/lan-shop.ts';
import { parseOperation } from '../faults/agent-protocol.ts';
import {
  isActiveMember,
  createComputers,
  bootstrapShop,
  createInvitation,
  createNetwork,
} from '../support/lan-setup.ts';
import type { LanWorkstation } from '../support/lan-workstation.ts';
import { until } from '../support/until.ts';

const ORDERS = [
  [1, 2, 3, 4, 5],
  [5, 3, 1, 4, 2],
] as const;
/** Duration of load before and after the measured event. */
const PADDING_MS = 1_500;
/** Limits in ms, far above typical results to allow for a busy machine. */
const LIMITS_MS = { untilMajorityWrites: 15_000, quit: 3_000, slept: 5_000 };
/** Allows for five processes sharing one machine. */
const TIMEOUT_MS = 60_000;

const write = ({ workstation }: Pick<Computer, 'workstation'>, id: string) => workstation.addPrinter(id);

async function leaderOf(computers: readonly Computer[]): Promise<Computer> {
  return until('a leader', async () => {
    const now = await computers[0]?.workstation.membership();
    const id = now?.members.find(({ leader }) => leader)?.id;
    return computers.find(({ number }) => id === `w-${number}`);
  });
}

/** Returns the longest gap, in ms, between writes acknowledged by `others` while `act` runs. */
async function measureWriteGap(others: readonly Computer[], act: () => Promise<unknown>) {
  const agents = others.map((computer, n) => computer.clients(n * 2, 2));
  await Promise.all(agents.map((agent) => agent.waitForOutput(/"returned"/)));
  await pause(PADDING_MS);
  await act();
  await pause(PADDING_MS);
  for (const agent of agents) agent.endInput();
  await Promise.all(agents.map(({ ended }) => ended));
  const writes = agents
    .flatMap(({ stdout }) => stdout.trim().split('\n').map(parseOperation))
    .filter(({ input }) => input.kind === 'write');
  const times = writes
    .map(({ returned }) => returned)
    .filter(Number.isFinite)
    .sort((a, b) => a - b);
  const gaps = times.slice(1).map((time, n) => time - (times[n] ?? time));
  return { ms: Math.round(Math.max(...gaps)), writes: writes.length };
}

describe.runIf(canCreateNetworks)('five workstations', () => {
  it('accept writes once a majority has restarted, in any order', async () => {
    const computers = await openShop();
    for (const order of ORDERS) {
      await Promise.all(computers.map(({ workstation }) => workstation.stop()));
      const starts = order.flatMap((number) =>
        computers.slice(number - 1, number).map((node) => node.start()),
      );
      await Promise.all(starts.slice(0, 3));
      const startedAt = performance.now();
      const id = `P-${order.join('')}`;
      await until('a write', async () => {
        const tries = await Promise.all(computers.map((computer) => write(computer, id)));
        return tries.some(Boolean);
      });
      const ms = Math.round(performance.now() - startedAt);
      await Promise.all(starts);
      console.info(`started in order ${order.join(', ')}: a write ${ms} ms after the third started`);
      expect(ms).toBeLessThan(LIMITS_MS.untilMajorityWrites);
    }
  });

  it('pause only briefly when the leader quits or sleeps', async () => {
    const computers = await openShop();
    const quitter = await leaderOf(computers);
    const staying = computers.filter((node) => node !== quitter);
    const quit = await measureWriteGap(staying, () => quitter.workstation.stop());
    console.info(`the leader quit: ${quit.ms} ms without a write, among ${quit.writes}`);
    expect(quit.ms).toBeLessThan(LIMITS_MS.quit);
    await quitter.start();
    await waitForLeader(computers);

    const sleeper = await leaderOf(computers);
    const awake = computers.filter((node) => node !== sleeper);
    const slept = await measureWriteGap(awake, async () => {
      sleeper.signal('SIGUSR2');
      await until('another leader', async () => (await leaderOf(awake)) !== sleeper);
      sleeper.freeze();
    });
    console.info(`the leader slept: ${slept.ms} ms without a write, among ${slept.writes}`);
    expect(slept.ms).toBeLessThan(LIMITS_MS.slept);
    expect(await write(awake[0] ?? sleeper, 'meanwhile')).toBe(true);
    sleeper.thaw();
    await until('the node to catch up', async () =>
      (await sleeper.workstation.request('GET', '/api/v1/printers'))?.includes('meanwhile'),
    );
  });

  it('report which members they are waiting for until a majority is back', async () => {
    const computers = await openShop();
    const [first, second, ...off] = computers;
    if (first === undefined || second === undefined) throw new Error('Expected five workstations.');
    const random = new Random(SEED);
    await Promise.all(off.map((node) => node.kill('program', random.next)));
    const waiting = async () => (await first.workstation.membership())?.waitingFor;
    await until('the waiting state', async () => (await waiting())?.names.length === 3);
    expect(await waiting()).toEqual({ count: 1, names: ['W3', 'W4', 'W5'] });
    expect(await write(first, 'never')).toBe(false);
    expect(await first.workstation.request('GET', '/NodeStatus')).not.toBeNull();
    await off[0]?.start();
    await until('the node to recover', () => write(first, 'again'));
    expect(await waiting()).toBeNull();
  });
});

describe.runIf(canCreateNetworks)('three workstations using discovery', () => {
  it('find and record the new address of a member, whether it changed while stopped or running', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const [second, moved] = (await createComputers(lan, [2, 3])) as [LanWorkstation, LanWorkstation];
    const text = await createInvitation(first, 'invitation', 5);
    second.start('--join', text, '--name', 'CNC-PC');
    moved.start('--join', text, '--name', 'Laser-PC');
    const all = [first, second, moved];
    const areThree = async () =>
      (await Promise.all(all.map((node) => isActiveMember(node, 3)))).every(Boolean);
    await until('three members', areThree, TIMEOUT_MS);

    const isKnownAt = (host: string) => async () => {
      const views = await Promise.all([first, second].map((node) => node.membership()));
      return views.every((now) => {
        const row = now?.members.find(({ name }) => name === 'Laser-PC');
        return row?.reachable === true && row.peerAddress?.host === host;
      });
    };
    await moved.stop();
    expect(await write({ workstation: first }, 'P-off')).toBe(true);
    moved.host.changeAddress('10.77.0.77/24');
    const startedAt = performance.now();
    moved.start();
    const printers = () => moved.request('GET', '/api/v1/printers');
    await until('the node to catch up', async () => (await printers())?.includes('P-off'), TIMEOUT_MS);
    const back = Math.round(performance.now() - startedAt);
    await until('all nodes to be updated', isKnownAt('10.77.0.77'), TIMEOUT_MS);
    const known = Math.round(performance.now() - startedAt);
    console.info(`with a new address up to date ${back} ms after the start, known to all after ${known} ms`);

    moved.host.changeAddress('10.77.0.78/24');
    const again = performance.now();
    await until('all nodes to be updated', isKnownAt('10.77.0.78'), TIMEOUT_MS);
    console.info(
      `a new address while running is known to all after ${Math.round(performance.now() - again)} ms`,
    );
    expect(await write({ workstation: moved }, 'P-moved')).toBe(true);
  });
});
