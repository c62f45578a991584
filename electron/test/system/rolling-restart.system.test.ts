import { expect, it, onTestFinished } from 'vitest';
import type { RestartBlocker } from '#shared/contract/updates.ts';
import { printer } from '#shared/domain/testing/shop-fixture.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { createTempDir } from '../support/fixtures.ts';
import { startInProcess } from '../support/in-process.ts';
import { until } from '../support/until.ts';

type Node = Awaited<ReturnType<typeof startInProcess>>;

const start: typeof startInProcess = async (...args) => {
  const node = await startInProcess(...args);
  onTestFinished(() => node.stop());
  return node;
};
const startAgain = ({ directory, ports }: Node) => start(directory, undefined, ports);
const self = (node: Node) => node.workstation.health().members.find((member) => member.self)!;

async function openShop(size: number): Promise<Node[]> {
  const first = await start(await createTempDir(), { kind: 'create', shop: 'Northside', name: 'PC 0' });
  await until('a leader', () => first.workstation.health().mode === 'standalone');
  const result = await first.workstation.request('manage', {
    action: {
      action: 'invite',
      label: '',
      kind: 'invitation',
      uses: size,
      hours: 1,
    },
  });
  if (!result.ok || result.invitation === null) throw new Error('no invitation was made');
  const nodes = [first];
  while (nodes.length < size) {
    const node = await start(await createTempDir());
    await node.workstation.request('manage', {
      action: {
        action: 'joinWith',
        name: `PC ${nodes.length}`,
        invitation: result.invitation.text,
      },
    });
    await until('the join', () => node.workstation.appliedIndex > 0);
    nodes.push(node);
  }
  if (size > 2)
    await until('three voters', () => nodes.every((node) => node.workstation.health().mayFail === 1));
  return nodes;
}

function request(node: Node) {
  const controller = new AbortController();
  const seen: (RestartBlocker | null)[] = [];
  const done = node.prepareRestart({
    signal: controller.signal,
    onProgress: (blocker) => seen.push(blocker),
  });
  const waitsFor = (reason: RestartBlocker['reason']) =>
    until(reason, () => seen.find((blocker) => blocker?.reason === reason)?.names);
  return { done, seen, waitsFor, cancel: () => controller.abort() };
}

/** Takes the turn and stops for good, with the ten-minute lock shortened. */
async function vanish(node: Node): Promise<void> {
  expect(await request(node).done).toBe(true);
  await node.workstation.execute({ type: 'roster.lockRestart', id: self(node).id, forMs: 4_000 } as never);
  await node.stop();
}

it('restarts three workstations one at a time, and each hands over first', async () => {
  const nodes = await openShop(3);
  const { workstation } = nodes[0]!;
  for (const id of ['A', 'B', 'C']) {
    const simulated = await startSimulatedPrinter('moonraker', { printMs: 600_000 });
    onTestFinished(() => simulated.close());
    await workstation.execute(printer(id));
    await workstation.request('setConnection', {
      printer: id,
      connection: {
        kind: 'moonraker',
        url: simulated.url,
        secret: simulated.secret,
      },
    });
  }
  const owners = (node: Node) =>
    [...node.workstation.shop.printers.values()].map(({ connection }) => connection?.owner);
  await until('a printer each', () => nodes.every((node) => owners(node).includes(self(node).id)));

  const order: string[] = [];
  await Promise.all(
    nodes.map(async (node, n) => {
      expect(await request(node).done).toBe(true);
      order.push('down');
      expect(self(node).leader).toBe(false);
      expect(owners(node)).not.toContain(self(node).id);
      await node.stop();
      expect(await nodes[(n + 1) % 3]!.workstation.execute(printer(`during-${n}`))).toMatchObject({
        ok: true,
      });
      order.push('up');
      nodes[n] = await startAgain(node);
    }),
  );
  expect(order).toEqual(['down', 'up', 'down', 'up', 'down', 'up']);
});

it('carries on without a workstation that never returns, but only while the shop keeps a majority', async () => {
  const nodes = await openShop(4);
  const [first, second, third] = nodes.filter((node) => self(node).voter) as [Node, Node, Node];
  const learner = nodes.find((node) => !self(node).voter)!;
  const names = [first, second].map((node) => self(node).name);
  await vanish(first);
  expect(self(learner).voter).toBe(true);

  const next = request(second);
  expect(await next.waitsFor('turn')).toEqual([names[0]]);
  expect(await next.done).toBe(true);
  await vanish(second);

  const blocked = request(third);
  expect(await blocked.waitsFor('offline')).toEqual(names);
  expect(await third.workstation.execute(printer('P'))).toMatchObject({ ok: true });
  blocked.cancel();
  expect(await blocked.done).toBe(false);
  expect(blocked.seen).not.toContain(null);

  const retry = request(third);
  await startAgain(second);
  expect(await retry.done).toBe(true);
});

it('lets both workstations of a shop of two restart in turn', async () => {
  const [first, second] = (await openShop(2)) as [Node, Node];
  expect(await request(first).done).toBe(true);
  const next = request(second);
  await next.waitsFor('turn');
  await first.stop();
  await startAgain(first);
  expect(await next.done).toBe(true);
});
