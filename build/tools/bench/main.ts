/** `npm run bench`. Results go to stdout and progress to stderr. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Argument, Command, InvalidArgumentError } from 'commander';
import { errorMessage } from '#shared/contract/error-message.ts';
import { type Benchmark, BENCHMARKS, type Measurements, type Settings } from './benchmarks.ts';
import type { Cluster } from './cluster.ts';
import { startEtcd } from './etcd.ts';
import { startPrintRaft } from './printraft.ts';
import { formatResults, type Result } from './report.ts';

type Options = Settings & Readonly<{ rounds: number; against?: string; againstEtcd?: true }>;
type Target = Readonly<{ name: 'this' | 'other' | 'etcd'; cluster: Cluster }>;

function positiveInteger(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Expected a positive integer.');
  return Number(text);
}

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'printraft-bench-'));
  process.on('exit', () => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }));
  return directory;
}

async function startTargets({ against, againstEtcd }: Options): Promise<readonly Target[]> {
  // npm runs scripts in the package root.
  const targets: Target[] = [
    { name: 'this', cluster: await startPrintRaft(resolve(), temporaryDirectory()) },
  ];
  if (against !== undefined)
    targets.push({ name: 'other', cluster: await startPrintRaft(resolve(against), temporaryDirectory()) });
  if (againstEtcd) targets.push({ name: 'etcd', cluster: await startEtcd(temporaryDirectory()) });
  return targets;
}

async function measure(
  benchmark: Benchmark,
  targets: readonly Target[],
  options: Options,
): Promise<readonly Result[]> {
  const results = targets
    .filter(({ name }) => name !== 'etcd' || benchmark.supportsEtcd)
    .filter(({ name }) => name === 'this' || !benchmark.inProcess)
    .map((target) => ({ ...target, rounds: new Array<Measurements>() }));
  console.error(`${benchmark.name}: preparing`);
  for (const { cluster } of results) await benchmark.prepare?.(cluster, options);
  for (let round = 1; round <= options.rounds; round++) {
    console.error(`${benchmark.name}: round ${round} of ${options.rounds}`);
    // Alternate the order so that no target always goes first.
    for (const { cluster, rounds } of round % 2 === 1 ? results : results.toReversed())
      rounds.push(await benchmark.round(cluster, options));
  }
  return results;
}

async function run(names: readonly string[], options: Options): Promise<void> {
  console.error('Starting clusters');
  const targets = await startTargets(options);
  for (const benchmark of BENCHMARKS.filter(({ name }) => names.includes(name)))
    console.log(`\n${formatResults(await measure(benchmark, targets, options))}\n`);
  if (options.againstEtcd)
    console.log('etcd was measured through its JSON gateway, which is slower than gRPC.');
  await Promise.all(targets.map(({ cluster }) => cluster.stop()));
}

const program = new Command('npm run bench --')
  .description('Benchmark a three-node cluster on this machine over HTTP. Requires Linux or macOS.')
  .addArgument(
    new Argument('[benchmarks...]', 'benchmarks to run')
      .choices(BENCHMARKS.map(({ name }) => name))
      .default(['latency', 'throughput', 'metadata', 'replication', 'failover']),
  )
  .option('--against <dir>', 'compare with another built checkout')
  .option('--against-etcd', 'compare with the etcd on the PATH (except for large-shop)')
  .option('--rounds <n>', 'rounds per benchmark', positiveInteger, 5)
  .option('--seconds <n>', 'length of a latency or throughput round', positiveInteger, 2)
  .option('--jobs <n>', 'finished jobs in the large shop', positiveInteger, 100_000)
  .option('--printers <n>', 'connected printers in the printers benchmark', positiveInteger, 200)
  .action(run);

// Exit explicitly so that the exit handlers kill the nodes and remove their data.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1));
await program.parseAsync().catch((error: unknown) => program.error(`error: ${errorMessage(error)}`));
