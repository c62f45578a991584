/**
 * Runs discovery in its own process. Takes the options as a JSON argument and reads one JSON command per line
 * from stdin. Prints `seen` with the peers after each change, `stats` and `stopped`.
 */
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { createInterface } from 'node:readline';
import { createDiscovery, type DiscoveryOptions } from '../discovery.ts';
import type { Announcement } from '../types.ts';

export type Command =
  | Readonly<{ do: 'announce'; announcement: Announcement | null }>
  | Readonly<{ do: 'refresh' | 'measure' | 'stats' | 'stop' }>;

export type Stats = Readonly<{
  drops: Readonly<Record<string, number>>;
  /** Event loop delay in ms since `measure`. */
  delay: Readonly<{ p99: number; max: number }>;
  /** Heap bytes in use after garbage collection. */
  heap: number;
}>;

const print = (label: string, value: unknown) =>
  void process.stdout.write(`${label} ${JSON.stringify(value)}\n`);
const discovery = createDiscovery(JSON.parse(process.argv[2] ?? '{}') as DiscoveryOptions);
discovery.watch(() => print('seen', discovery.peers()));
// Like discovery's own timers and sockets, this does not keep the process alive.
const delay = monitorEventLoopDelay({ resolution: 1 });

function stats(): Stats {
  globalThis.gc?.();
  const ms = (nanoseconds: number) => Math.round(nanoseconds / 1e5) / 10;
  return {
    drops: discovery.drops(),
    delay: { p99: ms(delay.percentile(99)), max: ms(delay.max) },
    heap: process.memoryUsage().heapUsed,
  };
}

async function stop(): Promise<void> {
  const startedAt = performance.now();
  await discovery.stop();
  print('stopped', Math.round(performance.now() - startedAt));
}

createInterface({ input: process.stdin }).on('line', (line) => {
  const command = JSON.parse(line) as Command;
  switch (command.do) {
    case 'announce':
      return discovery.announce(command.announcement);
    case 'refresh':
      return discovery.refresh();
    case 'measure':
      delay.enable();
      return delay.reset();
    case 'stats':
      delay.disable();
      return print('stats', stats());
    case 'stop':
      return void stop();
  }
});
print('ready', process.pid);
