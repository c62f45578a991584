/** Runs any built checkout of PrintRaft. Only public interfaces are used, since its disk format may differ. */
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { freePorts } from '#electron/test/support/free-ports.ts';
import type { Call } from '#electron/test/support/load/client.ts';
import { RunningProcess } from '#electron/test/support/running-process.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { Cluster, ClusterNode, type Protocol, RECORDS, START_TIMEOUT_MS } from './cluster.ts';

/** Keeps a request below the 64 KiB body limit. */
const BATCH_SIZE = 250;

const Manifest = z.object({ scripts: z.object({ node: z.string() }) });
const Address = z
  .object({ host: z.string(), port: z.int() })
  .transform(({ host, port }) => `${host}:${port}`);
const Member = z.object({ id: z.string(), http: Address });
const ClusterFile = z.object({
  // Earlier checkouts call the peer address `link`.
  members: z.array(
    z.union([
      Member.extend({ peerAddress: Address }),
      Member.extend({ link: Address }).transform((member) => ({ ...member, peerAddress: member.link })),
    ]),
  ),
});
const Status = z.object({ leader: Address.nullable() });

const readJson = async (path: string): Promise<unknown> => JSON.parse(await readFile(path, 'utf8'));
const command = (body: object): Call => ({
  method: 'POST',
  path: '/api/v2/commands',
  body,
  key: randomUUID(),
});
const spoolId = (record: number) => `BENCH-${record}`;

const protocol: Protocol = {
  async isLeader(node) {
    const status = Status.parse(await node.request({ method: 'GET', path: '/NodeStatus' }));
    return status.leader === new URL(node.url).host;
  },
  read: { method: 'GET', path: '/api/v2/printers?limit=1' },
  write: (record, note) => command({ type: 'spool.edit', id: spoolId(record), note }),
};

/** The arguments with which Node runs a workstation of `checkout`. */
export async function headlessProgram(checkout: string): Promise<string[]> {
  const entry = join(checkout, 'dist/node/headless.js');
  if (!existsSync(entry)) throw new Error(`${checkout} is not built. Run "npm run build" there first.`);
  // Measure the checkout as its users run it, with any V8 flags in its `node` script.
  const { scripts } = Manifest.parse(await readJson(join(checkout, 'package.json')));
  const nodeFlags = scripts.node.split(' ').filter((word) => word.startsWith('--'));
  return [...nodeFlags, entry];
}

/** Starts an empty shop with one workstation of `checkout`. */
export async function startStandalone(checkout: string, directory: string): Promise<Cluster> {
  const [http, peer] = await freePorts(2);
  const node = new ClusterNode(`http://127.0.0.1:${http}`, process.execPath, [
    ...(await headlessProgram(checkout)),
    `--data=${directory}`,
    // Earlier checkouts have no `--create`.
    '--create=Benchmark',
    `--http=127.0.0.1:${http}`,
    `--link=127.0.0.1:${peer}`,
  ]);
  return new Cluster([node], protocol);
}

/** Starts three nodes of `checkout` with their data under `directory`, and creates the spools that writes edit. */
export async function startPrintRaft(checkout: string, directory: string): Promise<Cluster> {
  const program = await headlessProgram(checkout);
  const shop = await provision(checkout, directory);
  const clusterFile = join(shop, 'cluster.json');
  const nodes = ClusterFile.parse(await readJson(clusterFile)).members.map(
    ({ id, http, peerAddress }, n) =>
      new ClusterNode(`http://${http}`, process.execPath, [
        ...program,
        `--data=${join(shop, String(n + 1))}`,
        `--cluster=${clusterFile}`,
        `--node=${id}`,
        `--http=${http}`,
        `--link=${peerAddress}`,
      ]),
  );
  const cluster = new Cluster(nodes, protocol);
  await executeAll(
    cluster,
    Array.from({ length: RECORDS }, (_, record) => createSpool(record)),
  );
  return cluster;
}

/** Executes the commands in order, in batches. */
export async function executeAll(cluster: Cluster, commands: readonly CommandInput[]): Promise<void> {
  const leader = await cluster.waitForLeader();
  for (let start = 0; start < commands.length; start += BATCH_SIZE)
    await leader.request(command({ type: 'batch', commands: commands.slice(start, start + BATCH_SIZE) }));
}

function createSpool(record: number): CommandInput {
  const product = { maker: 'Benchmark', material: 'PLA', colour: 'Black' };
  return { type: 'spool.create', id: spoolId(record), filament: { product }, totalMg: 1e6, remainingMg: 1e6 };
}

/** Runs the checkout's demo once to create an empty shop, and returns the shop's directory. */
async function provision(checkout: string, directory: string): Promise<string> {
  const port = await freePortRange(6);
  const demo = new RunningProcess(process.execPath, [join(checkout, 'dist/node/demo.js'), '--empty'], {
    cwd: directory,
    group: true,
    env: { PRINTRAFT_DEMO_PORTS: `${port},${port + 3}` },
  });
  // RunningProcess sends SIGKILL on exit, which would orphan the demo's nodes unless its group is killed too.
  const killGroup = () => process.kill(-demo.pid, 'SIGKILL');
  process.prependListener('exit', killGroup);
  try {
    await demo.waitForOutput(/Ctrl.C/, START_TIMEOUT_MS);
  } finally {
    await demo.kill('SIGTERM');
    process.off('exit', killGroup);
  }
  return join(directory, '.demo');
}

/** Returns the first of `count` consecutive free ports. */
async function freePortRange(count: number): Promise<number> {
  for (;;) {
    const ports = await freePorts(count);
    const first = Math.min(...ports);
    if (Math.max(...ports) === first + count - 1) return first;
  }
}
