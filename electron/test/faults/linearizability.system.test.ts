/**
 * Runs five real workstations on a private LAN under client load and injects one fault after another. The
 * client history must be linearizable. `PRINTRAFT_FAULT_SECONDS` sets the duration.
 */
import { expect, it } from 'vitest';
import { SEED } from '#shared/testing/depth.ts';
import { canCreateNetworks } from '../../cluster/discovery/testing/namespaces.ts';
import { Random } from '../../cluster/raft/testing/random.ts';
import { checkLinearizability } from '../support/linearizability/check.ts';
import { REGISTERS as MODEL } from '../support/linearizability/model.ts';
import { until } from '../support/until.ts';
import { readStoredState } from './final-state.ts';
import { type Computer, openShop, waitForLeader } from './lan-shop.ts';
import { injectRandomFault, type Fault } from './nemesis.ts';
import { parseOperation } from './agent-protocol.ts';

const SECONDS = Number(process.env['PRINTRAFT_FAULT_SECONDS'] ?? 45);
const CLIENTS = 2;

const printersOn = ({ workstation }: Computer) => workstation.request('GET', '/api/v1/printers');

it.runIf(canCreateNetworks)(
  'stays linearizable on five workstations under process, power, network, disk and clock faults',
  { timeout: (SECONDS + 180) * 1_000 },
  async () => {
    const random = new Random(SEED);
    const computers = await openShop();
    const agents = computers.map((computer, n) => computer.clients(n * CLIENTS, CLIENTS));
    const faults = new Map<Fault, number>();
    const faultLog: string[] = [];
    for (const end = performance.now() + SECONDS * 1_000; performance.now() < end;) {
      const [fault, description] = await injectRandomFault(computers, random);
      faults.set(fault, (faults.get(fault) ?? 0) + 1);
      faultLog.push(description);
      await waitForLeader(computers).catch((cause: unknown) => {
        throw new Error(`After ${faultLog.join('; ')} (seed ${SEED})`, { cause });
      });
    }
    for (const agent of agents) agent.endInput();
    await Promise.all(agents.map(({ ended }) => ended));

    const history = agents.flatMap(({ stdout }) => stdout.trim().split('\n').map(parseOperation));
    const writes = history.filter(({ input }) => input.kind === 'write');
    const unknown = writes.filter(({ output }) => output === null);
    console.info(
      `${history.length} operations, of them ${writes.length} writes, ${unknown.length} without an answer; ` +
        [...faults].map(([fault, count]) => `${fault} ${count}`).join(', ') +
        `; ${computers.reduce((sum, { droppedPackets: lost }) => sum + lost, 0)} packets lost`,
    );
    // Guards against passing with too few completed writes.
    expect(writes.length - unknown.length).toBeGreaterThan(5 * SECONDS);
    const verdict = checkLinearizability(MODEL, history);
    expect(verdict, `seed ${SEED}: ${faultLog.join('; ')}`).toEqual({ kind: 'linearizable' });
    await until('all workstations to converge', async () => {
      const lists = await Promise.all(computers.map(printersOn));
      return lists.every((list) => list !== null && list === lists[0]);
    });
    await Promise.all(computers.map(({ workstation }) => workstation.stop()));
    const states = await Promise.all(computers.map(({ workstation }) => readStoredState(workstation.data)));
    const common = Math.min(...states.map(({ last }) => last));
    expect(new Set(states.map(({ digestAt }) => digestAt(common))).size, `digests at entry ${common}`).toBe(
      1,
    );
  },
);
