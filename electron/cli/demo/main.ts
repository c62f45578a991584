/**
 * `npm run demo` and `printraft demo`: runs up to three workstations as child processes, and the simulated printers.
 * It never restarts a child, and stops everything on Ctrl-C.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatAddress } from '#shared/contract/address.ts';
import { errorMessage } from '#shared/contract/error-message.ts';
import type { ClusterFile } from '../../node/config/cluster-file.ts';
import { readInvocation } from '../../platform/invocation.ts';
import { setClockOffset } from './clock.ts';
import { requestAction, serveActions } from './demo-control.ts';
import { prepareDemoData, samplePath } from './demo-data.ts';
import { seedShop } from './demo-fill.ts';
import { demoFolder, type DemoOptions, parseDemoOptions } from './demo-options.ts';
import {
  connectPrinters,
  MACHINES,
  readStatuses,
  startDemoPrinters,
  startOpeningPrints,
} from './demo-printers.ts';
import { DemoError, DemoShop, NUMBERS } from './demo-shop.ts';
import { FARM_MACHINES, openFarm, prepareFarmData } from './farm/farm.ts';
import { isFree } from '../../node/config/listen-addresses.ts';

const invocation = readInvocation('demo', process.argv.slice(2));
const DEMO = invocation.command;
const FOLDER = demoFolder(invocation);

type Member = ClusterFile['members'][number];
type Started = Readonly<{ number: number; url: string; child: ChildProcess }>;

const SAMPLE_SHOP = { machines: MACHINES, prepareData: prepareDemoData, open: startOpeningPrints };
const FARM = { machines: FARM_MACHINES, prepareData: prepareFarmData, open: openFarm };
const contentOf = ({ farm }: DemoOptions) => (farm ? FARM : SAMPLE_SHOP);

const stop = new AbortController();
const exits: Promise<unknown>[] = [];
/** Resolves after Ctrl-C, once the workstations have exited. */
const stopped = once(stop.signal, 'abort').then(() => Promise.all(exits));
const isStopping = () => stop.signal.aborted;

const print = (text: string) => process.stdout.write(`${text}\n`);

async function main(): Promise<void> {
  const options = parseDemoOptions(process.argv.slice(2), process.env);
  const shop = await chooseShop(options);
  if (options.kill !== null) return kill(shop, options.kill);
  if (options.printer !== null) {
    print(await requestAction(await shop.actionsAddress(), options.printer));
    return;
  }
  const { cluster, numbers } = await prepare(shop, options);

  const started = numbers.map((number) => start(shop, number, memberOf(cluster, number)));
  stopOnSignal(started);
  const ready = await Promise.all(started.map(waitUntilReady));
  const running = started.filter((_, n) => ready[n]);
  const [first] = running;
  const children = running.map(({ child }) => child);
  if (isStopping()) return;
  if (first === undefined) {
    process.exitCode = 1;
    return;
  }
  const canSetUp = options.only === null && running.length > numbers.length / 2;
  const isNew = canSetUp && !options.empty && (await seed(shop, first.url, options, children));
  const hasPrinters = canSetUp && (await runPrinters(shop, first.url, options, isNew));
  if (isStopping()) return;
  const subject =
    running.length > 1 ? `${running.length} workstations are` : `workstation ${first.number} is`;
  print(`${cluster.shop}: ${subject} running.`);
  for (const { number, url, child } of running) {
    print(`  ${number}  ${memberOf(cluster, number).name.padEnd(10)} ${url}  (process ${String(child.pid)})`);
  }
  if (options.farm && hasPrinters) {
    print(`To make a printer fail: ${DEMO} --printer P1S-01 runout. --help lists the other ways.`);
  } else if (numbers.length > 1) {
    print('Open two of these addresses. Changes you make in one appear in the other.');
    print(hasPrinters ? tour(options) : `To try failover, crash one and keep working: ${DEMO} --kill N`);
  }
  print('Press Ctrl-C to stop.');
}

/** A command for a running demo applies to the farm if that is what runs. */
async function chooseShop({ farm: wantsFarm, kill, printer, only }: DemoOptions): Promise<DemoShop> {
  const farm = new DemoShop(resolve(FOLDER, 'farm'));
  if (wantsFarm) return farm;
  if (!(await farm.isRunning())) return new DemoShop(resolve(FOLDER));
  if ((kill ?? printer ?? only) === null) throw new DemoError('The farm is still running. Stop it first.');
  return farm;
}

const tour = ({ printSeconds }: DemoOptions) => `
The printers are simulated, and print any file in ${printSeconds} seconds. To try failover in mid-print:
  1. Drop ${samplePath('sensor-case.gcode')} on the page.
  2. Press Start on Voron-24.
  3. In another terminal, crash the workstation that controls it: ${DEMO} --kill Voron-24
  4. Watch the print finish on another workstation.
To make a printer fail: ${DEMO} --printer Voron-24 runout. --help lists the other ways.
`;

/** Runs the simulated printers until the demo stops. Returns false if the shop has none, or they did not connect. */
async function runPrinters(
  shop: DemoShop,
  url: string,
  options: DemoOptions,
  isNew: boolean,
): Promise<boolean> {
  const previous = isNew ? undefined : await shop.printerAddresses();
  if (previous === null) return false;
  try {
    const printers = await startDemoPrinters(options.printSeconds * 1000, contentOf(options).machines);
    void stopped.then(() => Promise.all(printers.map((printer) => printer.close())));
    const actions = await serveActions(printers);
    void stopped.then(actions.close);
    await shop.saveActionsAddress(actions.url);
    const addresses = printers.map((printer) => printer.url);
    // If this start is interrupted, the next one finds a mix of old and new addresses.
    await shop.savePrinterAddresses([...(previous ?? []), ...addresses]);
    await connectPrinters({ url }, printers, previous);
    await shop.savePrinterAddresses(addresses);
    if (isNew) {
      await shop.finishSeeding();
      await contentOf(options).open({ url }, printers);
    }
    return true;
  } catch (cause) {
    if (!isStopping()) print(`Could not set up the simulated printers (${errorMessage(cause)}).`);
    return false;
  }
}

/** Kills a workstation, given its number or a printer that it owns. */
async function kill(shop: DemoShop, subject: string): Promise<void> {
  if (!shop.exists) throw new DemoError('The demo is not running.');
  const cluster = await shop.read();
  const urlOf = (number: number) => `http://${formatAddress(memberOf(cluster, number).http)}`;
  const pids = new Map<number, number>();
  for (const number of NUMBERS) {
    const pid = (await shop.runningProcess(number))?.pid;
    if (pid) pids.set(number, pid);
  }
  const [first] = pids.keys();
  if (first === undefined) throw new DemoError('The demo is not running.');

  let victim = NUMBERS.find((number) => String(number) === subject);
  if (victim === undefined) {
    const statuses = await readStatuses({ url: urlOf(first) });
    const status = statuses.find(({ printer }) => printer.toLowerCase() === subject.toLowerCase());
    victim = NUMBERS.find((number) => shop.idOf(number) === status?.owner);
  }
  if (victim === undefined)
    throw new DemoError(`${subject} is not a workstation's number or a connected printer.`);
  const pid = pids.get(victim);
  if (pid === undefined) throw new DemoError(`Workstation ${victim} is not running.`);
  process.kill(pid, 'SIGKILL');
  pids.delete(victim);
  print(`Killed workstation ${victim} (${memberOf(cluster, victim).name}).`);
  if (pids.size > 0) print(`Keep watching at ${[...pids.keys()].map(urlOf).join(' or ')}`);
  print(`Restart it with: ${DEMO} --only ${victim}`);
}

/** Checks all preconditions before anything is started. */
async function prepare(shop: DemoShop, options: DemoOptions) {
  const { only } = options;
  // Stopping the demo ends every print, which would leave nothing of the farm's day.
  const isFresh = options.fresh || (options.farm && only === null);
  // Refuses an unsupported format before any directory is locked.
  if (shop.exists && !isFresh) await shop.read();
  for (const number of only === null ? NUMBERS : [only]) await shop.assertStopped(number);
  if (isFresh) await shop.wipe();
  if (!shop.exists) {
    if (only !== null)
      throw new DemoError(`There is no demo shop in ${FOLDER} yet. Run without --only to create one.`);
    await shop.create(options);
  } else if (options.empty) {
    print(`Using the existing shop in ${FOLDER}. Use --fresh --empty to replace it with an empty one.`);
  }
  const cluster = await shop.read();
  const numbers = only === null ? NUMBERS.slice(0, cluster.members.length) : [only];
  for (const number of numbers) {
    await shop.assertPresent(number);
    const { http, peerAddress } = memberOf(cluster, number);
    for (const [purpose, address] of [
      ['web UI', http],
      ['peer connections', peerAddress],
    ] as const) {
      if (await isFree(address)) continue;
      throw new DemoError(
        `Port ${address.port} is already in use. Workstation ${number} needs it for its ${purpose}.`,
      );
    }
  }
  return { cluster, numbers };
}

function memberOf(cluster: ClusterFile, number: number): Member {
  const member = cluster.members[number - 1];
  if (member === undefined)
    throw new DemoError(`The cluster file in ${FOLDER} has no workstation ${number}.`);
  return member;
}

function start(shop: DemoShop, number: number, { http, peerAddress }: Member): Started {
  const entry = fileURLToPath(new URL('./headless.js', import.meta.url));
  const preload = fileURLToPath(new URL('./clock-preload.js', import.meta.url));
  const args = ['--data', shop.directory(number), '--cluster', shop.clusterFile, '--node', shop.idOf(number)];
  args.push('--http', formatAddress(http), '--link', formatAddress(peerAddress), '--no-auth');
  // Inherit stderr so that the child can still log if this process is killed.
  const child = spawn(process.execPath, ['--require', preload, entry, ...args], {
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
    env: { ...process.env, PRINTRAFT_TRUST_CLOCK: '1' },
  });
  child.once('exit', (code, signal) =>
    print(`Workstation ${number} exited (${signal ?? `code ${String(code)}`}).`),
  );
  exits.push(once(child, 'exit'));
  return { number, url: `http://${formatAddress(http)}`, child };
}

/** Resolves true when the child prints its ready line, or false if it exits first. */
function waitUntilReady({ child }: Started): Promise<boolean> {
  return new Promise((done) => {
    child.stdout?.once('data', () => done(true));
    child.once('exit', () => done(false));
  });
}

/** Loads any remaining sample data, and returns whether it did. If interrupted, the next start resumes it. */
async function seed(
  shop: DemoShop,
  url: string,
  options: DemoOptions,
  children: readonly ChildProcess[],
): Promise<boolean> {
  const from = await shop.seedProgress();
  if (from === null) return false;
  try {
    const events = await contentOf(options).prepareData({ url });
    const commands = events.map(({ command }) => command);
    await seedShop(url, commands, {
      from,
      operator: (n) => events[n]?.operator,
      before: (n) => setClockOffset(children, -(events[n]?.ago ?? 0)),
      progress: (count) => shop.saveSeedProgress(count),
    });
    return true;
  } catch (cause) {
    const reason = errorMessage(cause);
    print(`Could not load all the sample data (${reason}). Start the demo again to load the rest.`);
    return false;
  } finally {
    await setClockOffset(children, 0);
  }
}

function stopOnSignal(started: readonly Started[]): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      stop.abort();
      for (const { child } of started) child.kill('SIGTERM');
    });
  }
}

main().catch((cause: unknown) => {
  process.stderr.write(`printraft: ${errorMessage(cause)}\n`);
  process.exit(1);
});
