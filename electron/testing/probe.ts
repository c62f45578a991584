/** Asks a process that runs with probe.cjs how it is. */
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import type { RunningProcess } from './running-process.ts';

/** The environment that lets a process be asked. */
export const PROBED = { NODE_OPTIONS: `--require ${fileURLToPath(new URL('./probe.cjs', import.meta.url))}` };

/** Means nothing else to a workstation: SIGUSR2 would have it hand over, and SIGUSR1 starts Node's inspector. */
const ASKING = 'SIGURG';

const Probe = z.object({
  /** Bytes, after a full collection. */
  rss: z.number(),
  heapUsed: z.number(),
  /** The event loop's delay in ms since the process was last asked. */
  loopP99: z.number(),
  loopMax: z.number(),
  /** Open sockets, timers and the like; open files, sockets included. */
  handles: z.number(),
  files: z.number(),
});
export type Probe = z.output<typeof Probe>;

export const probe = async (entry: RunningProcess): Promise<Probe> => Probe.parse(await ask(entry, 'probe'));

/** Signals a process, and gives the JSON of its next line `NAME N {…}`. Rejects if it ends instead. */
export async function ask(entry: RunningProcess, name: string): Promise<unknown> {
  const before = entry.stdout.match(new RegExp(`^${name} \\d+ `, 'gm'))?.length ?? 0;
  entry.signal(ASKING);
  const [, json = ''] = await entry.said(new RegExp(`^${name} ${before + 1} (\\{.*\\})$`, 'm'));
  return JSON.parse(json);
}
