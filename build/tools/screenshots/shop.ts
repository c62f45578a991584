/** Runs real workstation processes for screenshots, on free ports in a temporary directory. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { setClockOffset } from '#electron/cli/demo/clock.ts';
import { provisionShop } from '#electron/cli/demo/provision.ts';
import { freePorts } from '#electron/test/support/free-ports.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { Event } from '#electron/cli/demo/sample-history.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';

const ENTRY = fileURLToPath(new URL('../../../dist/node/headless.js', import.meta.url));
const CLOCK_OFFSET_MODULE = fileURLToPath(new URL('../../../dist/node/clock-preload.js', import.meta.url));
/** Three processes start at once, possibly on a busy machine. */
const TIMEOUT_MS = 60_000;

export type RunningShop = Readonly<{
  /** Web UI URLs, in the order of the names. */
  urls: readonly string[];
  /** Offset of the workstations' clocks, in ms. */
  clockOffsetMs: () => number;
  /** Kills workstation `number` (zero-based). */
  kill: (number: number) => Promise<void>;
  /** Stops all workstations and deletes their data. */
  stop: () => Promise<void>;
}>;

export type ShopWithHistory = RunningShop &
  Readonly<{
    /** The first workstation's peer port. */
    peerPort: number;
    advanceClocks: (ms: number) => Promise<void>;
  }>;

/** Starts a shop and runs `commands` in it. */
export async function startShop(
  names: readonly string[],
  commands: readonly CommandInput[],
): Promise<RunningShop> {
  const shop = await startShopWithHistory(names, () => Promise.resolve([]));
  if (commands.length > 0) await seedAsOwner(shop.urls[0] ?? '', commands);
  return shop;
}

/**
 * Starts a shop and replays its history, setting the clocks to each event's time and finally to `at`.
 * @param prepare receives a workstation's URL, for uploads, and returns the events
 * @param at Unix time in ms; must be far enough ahead that no event is in the past
 */
export async function startShopWithHistory(
  names: readonly string[],
  prepare: (url: string) => Promise<readonly Event[]>,
  at = Date.now(),
): Promise<ShopWithHistory> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-screens-'));
  const ports = await freePorts(names.length * 2);
  const host = '127.0.0.1';
  const members = names.map((name, n) => ({
    id: `workstation-${n + 1}`,
    name,
    http: { host, port: ports[2 * n] ?? 0 },
    peerAddress: { host, port: ports[2 * n + 1] ?? 0 },
  }));
  const cluster = join(directory, 'cluster.json');
  await provisionShop({
    shop: 'Northside Prints',
    clusterId: '5c4ee0000000000000005c4ee0000000',
    members,
    directoryOf: (id) => join(directory, id),
    clusterFile: cluster,
  });
  const children = members.map(({ id, http, peerAddress }) =>
    start(['--data', join(directory, id), '--cluster', cluster, '--node', id], http.port, peerAddress.port),
  );
  const urls = members.map(({ http }) => `http://${host}:${http.port}`);
  await Promise.all(urls.map(waitForHttp));
  const events = await prepare(urls[0] ?? '');
  let clockOffsetMs = 0;
  const setClocks = async (ms: number) => {
    clockOffsetMs = ms;
    await setClockOffset(children, ms);
  };
  if (events.length > 0) {
    const commands = events.map(({ command }) => command);
    await seedAsOwner(urls[0] ?? '', commands, {
      operator: (n) => events[n]?.operator,
      before: (n) => setClocks(at - (events[n]?.ago ?? 0) - Date.now()),
    });
    await setClocks(at - Date.now());
  }
  return {
    urls,
    peerPort: members[0]?.peerAddress.port ?? 0,
    clockOffsetMs: () => clockOffsetMs,
    advanceClocks: (ms) => setClocks(clockOffsetMs + ms),
    kill: (number) => killChild(children[number]),
    async stop() {
      await Promise.all(children.map(killChild));
      await rm(directory, { recursive: true, force: true });
    },
  };
}

/** Starts a workstation that has not joined a shop. */
export async function startUnjoined(): Promise<RunningShop> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-screens-'));
  const [http, peerPort] = await freePorts(2);
  const child = start(['--data', directory], http, peerPort);
  const url = `http://127.0.0.1:${http}`;
  await waitForHttp(url);
  return {
    urls: [url],
    clockOffsetMs: () => 0,
    kill: () => killChild(child),
    async stop() {
      await killChild(child);
      await rm(directory, { recursive: true, force: true });
    },
  };
}

function start(
  args: readonly string[],
  http: number | undefined,
  peerPort: number | undefined,
): ChildProcess {
  const addresses = ['--http', `127.0.0.1:${http}`, '--link', `127.0.0.1:${peerPort}`];
  return spawn(process.execPath, ['--require', CLOCK_OFFSET_MODULE, ENTRY, ...args, ...addresses], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    env: { ...process.env, PRINTRAFT_TRUST_CLOCK: '1' },
  });
}

async function killChild(child: ChildProcess | undefined): Promise<void> {
  if (!child || child.exitCode !== null || child.signalCode !== null) return;
  const exited = once(child, 'exit');
  child.kill('SIGKILL');
  await exited;
}

/** Polls until the server responds. */
async function waitForHttp(url: string): Promise<void> {
  for (const deadline = performance.now() + TIMEOUT_MS; ;) {
    try {
      await fetch(url);
      return;
    } catch (cause) {
      if (performance.now() > deadline) throw new Error(`No computer answers at ${url}.`, { cause });
      await delay(50);
    }
  }
}
