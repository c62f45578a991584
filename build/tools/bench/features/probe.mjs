/**
 * Loaded with `--import` into a measured process of any checkout. It writes `probe ID CPU_MS STALL_MS` to stderr for each
 * IPC message, and at exit. A stall is the CPU time of one turn of the event loop, which a busy machine does not lengthen.
 * This is not TypeScript, because stripping the types would be measured too.
 */
import { writeFileSync, writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';

const TICK_MS = 10;
const SAMPLE_US = 4_000;

/** @param {NodeJS.CpuUsage} usage */
const toMs = ({ user, system }) => (user + system) / 1_000;
let tickedAt = 0;
let stallMs = 0;
/** @type {import('node:inspector/promises').Session | undefined} */
let profiler;

function tick() {
  const now = toMs(process.threadCpuUsage());
  stallMs = Math.max(stallMs, now - tickedAt);
  tickedAt = now;
}

/** @param {unknown} id */
function report(id) {
  tick();
  // The profiler's own thread would never let the process rest.
  const usage = profiler ? process.threadCpuUsage() : process.cpuUsage();
  writeSync(2, `probe ${String(id)} ${toMs(usage)} ${stallMs}\n`);
  stallMs = 0;
}

/**
 * The message `ID PATH` starts the profiler, and the next such message saves its profile.
 * @param {string} path
 */
async function toggleProfiler(path) {
  if (profiler === undefined) {
    profiler = new (await import('node:inspector/promises')).Session();
    profiler.connect();
    await profiler.post('Profiler.enable');
    await profiler.post('Profiler.setSamplingInterval', { interval: SAMPLE_US });
    await profiler.post('Profiler.start');
  } else {
    writeFileSync(path, JSON.stringify((await profiler.post('Profiler.stop')).profile));
    profiler.disconnect();
    profiler = undefined;
  }
}

/** @param {unknown} message */
async function answer(message) {
  const [, id, path] = /^(\d+)(?: (.+))?$/.exec(String(message)) ?? [];
  if (path !== undefined) await toggleProfiler(path);
  report(id);
}

if (isMainThread) {
  process.on('exit', () => report('exit'));
  if (process.connected) {
    setInterval(tick, TICK_MS).unref();
    process.on('message', (message) => void answer(message));
  }
}
