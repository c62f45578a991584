/**
 * `npm run demo`: runs three workstations as child processes. It never restarts a child, runs until all have
 * exited, and stops them on Ctrl-C.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatAddress } from '../../shared/contract/address.ts';
import { errorMessage } from '../../shared/contract/error-message.ts';
import type { ClusterFile } from '../config/cluster-file.ts';
import { setClockOffset } from './clock.ts';
import { prepareDemoData } from './demo-data.ts';
import { seedShop } from './demo-fill.ts';
import { type DemoOptions, parseDemoOptions } from './demo-options.ts';
import { DemoError, DemoShop, NUMBERS } from './demo-shop.ts';
import { isFree } from '../config/listen-addresses.ts';

type Member = ClusterFile['members'][number];
type Started = Readonly<{ number: number; url: string; child: ChildProcess }>;

let stopping = false;

const print = (text: string) => process.stdout.write(`${text}\n`);

async function main(): Promise<void> {
  const options = parseDemoOptions(process.argv.slice(2), process.env);
  const shop = new DemoShop(resolve('.demo'));
  const numbers: readonly number[] = options.only === null ? NUMBERS : [options.only];
  const cluster = await prepare(shop, options, numbers);

  const started = numbers.map((number) => start(shop, number, memberOf(cluster, number)));
  stopOnSignal(started);
  const ready = await Promise.all(started.map(waitUntilReady));
  const running = started.filter((_, n) => ready[n]);
  const [first] = running;
  const children = running.map(({ child }) => child);
  if (stopping) return;
  if (first === undefined) {
    process.exitCode = 1;
    return;
  }
  if (options.only === null && !options.empty && running.length > 1) await seed(shop, first.url, children);
  const subject =
    options.only === null ? `${running.length} workstations are` : `workstation ${options.only} is`;
  print(`${cluster.shop}: ${subject} running.`);
  for (const { number, url, child } of running) {
    print(`  ${number}  ${memberOf(cluster, number).name.padEnd(10)} ${url}  (process ${String(child.pid)})`);
  }
  if (options.only === null) {
    print('Open two of these addresses. Changes you make in one appear in the other.');
    print('To try failover, kill -9 one process and keep working. Restart it with: npm run demo -- --only N');
  }
  print('Press Ctrl-C to stop.');
}

/** Checks all preconditions before anything is started. */
async function prepare(
  shop: DemoShop,
  options: DemoOptions,
  numbers: readonly number[],
): Promise<ClusterFile> {
  // Refuses an unsupported format before any directory is locked.
  if (shop.exists && !options.fresh) await shop.read();
  for (const number of options.fresh ? NUMBERS : numbers) await shop.assertStopped(number);
  if (options.fresh) await shop.wipe();
  if (!shop.exists) {
    if (options.only !== null)
      throw new DemoError('There is no demo shop in .demo yet. Run without --only to create one.');
    await shop.create(options.ports, !options.empty);
  } else if (options.empty) {
    print('Using the existing shop in .demo. Use --fresh --empty to replace it with an empty one.');
  }
  const cluster = await shop.read();
  for (const number of numbers) {
    await shop.assertPresent(number);
    const { http, link } = memberOf(cluster, number);
    for (const [purpose, address] of [
      ['web UI', http],
      ['peer connections', link],
    ] as const) {
      if (await isFree(address)) continue;
      throw new DemoError(
        `Port ${address.port} is already in use. Workstation ${number} needs it for its ${purpose}.`,
      );
    }
  }
  return cluster;
}

function memberOf(cluster: ClusterFile, number: number): Member {
  const member = cluster.members[number - 1];
  if (member === undefined) throw new DemoError(`The cluster file in .demo has no workstation ${number}.`);
  return member;
}

function start(shop: DemoShop, number: number, { http, link }: Member): Started {
  const entry = fileURLToPath(new URL('./headless.js', import.meta.url));
  const preload = fileURLToPath(new URL('./clock-preload.js', import.meta.url));
  const args = ['--data', shop.directory(number), '--cluster', shop.clusterFile, '--node', shop.idOf(number)];
  args.push('--http', formatAddress(http), '--link', formatAddress(link), '--no-auth');
  // Inherit stderr so that the child can still log if this process is killed.
  const child = spawn(process.execPath, ['--require', preload, entry, ...args], {
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  });
  child.once('exit', (code, signal) =>
    print(`Workstation ${number} exited (${signal ?? `code ${String(code)}`}).`),
  );
  return { number, url: `http://${formatAddress(http)}`, child };
}

/** Resolves true when the child prints its ready line, or false if it exits first. */
function waitUntilReady({ child }: Started): Promise<boolean> {
  return new Promise((done) => {
    child.stdout?.once('data', () => done(true));
    child.once('exit', () => done(false));
  });
}

/** Loads any remaining sample data. If interrupted, the next start resumes it. */
async function seed(shop: DemoShop, url: string, children: readonly ChildProcess[]): Promise<void> {
  const from = await shop.seedProgress();
  if (from === null) return;
  try {
    const events = await prepareDemoData(url);
    const commands = events.map(({ command }) => command);
    await seedShop(url, commands, {
      from,
      operator: (n) => events[n]?.operator,
      before: (n) => setClockOffset(children, -(events[n]?.ago ?? 0)),
      progress: (count) => shop.saveSeedProgress(count),
    });
    await shop.finishSeeding();
  } catch (cause) {
    const reason = errorMessage(cause);
    print(`Could not load all the sample data (${reason}). Run npm run demo again to load the rest.`);
  } finally {
    await setClockOffset(children, 0);
  }
}

function stopOnSignal(started: readonly Started[]): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      stopping = true;
      for (const { child } of started) child.kill('SIGTERM');
    });
  }
}

main().catch((cause: unknown) => {
  process.stderr.write(`printraft: ${errorMessage(cause)}\n`);
  process.exit(1);
});
