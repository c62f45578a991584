/** Measures an action, with the work that it leaves behind. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Window } from './window.ts';
import { TooSlow, type Workstation } from './workstation.ts';

const POLL_MS = 200;
/** The most CPU time between two polls that counts as rest. */
const QUIET_MS = 8;
/** A page defers more of its work than a workstation does. */
const QUIET_POLLS = { workstation: 2, window: 5 };
const MAX_POLLS = 900;

/** `cpuMs` is that of the workstation, the command line and the page together. `taskMs` is the page's longest task. */
export type Figures = Readonly<{ cpuMs: number; stallMs: number; taskMs?: number; isCutShort?: true }>;

/** Waits for rest. Returns the CPU time up to its beginning, and the longest stall since the previous call. */
export async function settle(workstation: Workstation, window?: Window): Promise<Figures> {
  let stallMs = 0;
  const read = async () => {
    const [reading, pageMs = 0] = await Promise.all([workstation.read(), window?.cpuMs()]);
    stallMs = Math.max(stallMs, reading.stallMs);
    return reading.cpuMs + workstation.cliMs() + pageMs;
  };
  let cpuMs = await read();
  let previous = cpuMs;
  for (let quiet = 0, polls = 0; quiet < QUIET_POLLS[window ? 'window' : 'workstation']; polls += 1) {
    if (polls === MAX_POLLS) throw new Error(`The shop at ${workstation.url} does not come to rest.`);
    await sleep(POLL_MS);
    const now = await read();
    quiet = now - previous > QUIET_MS ? 0 : quiet + 1;
    if (quiet === 0) cpuMs = now;
    previous = now;
  }
  return { cpuMs, stallMs };
}

export async function measure(
  act: () => Promise<unknown>,
  workstation: Workstation,
  window?: Window,
): Promise<Figures> {
  await window?.startTrace();
  const before = (await workstation.read()).cpuMs + workstation.cliMs() + ((await window?.cpuMs()) ?? 0);
  const isCutShort = await act().then(
    () => false,
    (error: unknown) => {
      if (error instanceof TooSlow) return true;
      throw error;
    },
  );
  const { cpuMs, stallMs } = await settle(workstation, window);
  return {
    cpuMs: cpuMs - before,
    stallMs,
    ...(window && { taskMs: await window.stopTrace() }),
    ...(isCutShort && { isCutShort }),
  };
}
