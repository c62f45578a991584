import { cpus } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';

/** Within a second of the last change a workstation writes that it counts, and a second after that it takes a snapshot. */
const AFTERMATH_MS = 2_200;
const LOOK_MS = 200;
/** A machine that has other things to do is not waited for longer. */
const MAX_LOOKS = 25;
const BUSY_CORES = 0.3;

const busyMs = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);

/** Resolves once what the last load left to do is done: it would else be held against whoever is measured next. */
export async function untilQuiet(): Promise<void> {
  await pause(AFTERMATH_MS);
  for (let look = 0; look < MAX_LOOKS; look++) {
    const before = busyMs();
    await pause(LOOK_MS);
    if (busyMs() - before <= BUSY_CORES * LOOK_MS) return;
  }
}
