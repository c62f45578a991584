/**
 * Times the event loop of the process that it is loaded into, millisecond by millisecond; `stopwatch.ts` reads it.
 * Each SIGURG has it say one line on stdout, `stopwatch N {…}`, the N-th of them, and begin anew. Until the first it does nothing.
 */
const { createHistogram } = require('node:perf_hooks');

/** In a millisecond; the histogram counts in whole ones. */
const MICROSECONDS = 1_000;
const processorMs = () => {
  const { user, system } = process.cpuUsage();
  return (user + system) / MICROSECONDS;
};

const delays = createHistogram();
let [lines, sliceMs] = [0, 0];
/** When the loop last came by, and how much processor time the process had had by then. */
let last = null;

function cameBy() {
  const now = { at: performance.now(), processorMs: processorMs() };
  const heldMs = now.at - last.at;
  // Something might have been due in each millisecond of it. To count a hold-up once, as Node's own monitor does, flatters the p99.
  for (let late = heldMs - 1; Math.round(late) >= 0; late--)
    delays.record(Math.max(1, Math.round(late * MICROSECONDS)));
  // Wall time includes waiting, and processor time other threads: the smaller one is nearer to the truth.
  sliceMs = Math.max(sliceMs, Math.min(heldMs, now.processorMs - last.processorMs));
  last = now;
}

process.on('SIGURG', () => {
  if (last === null) setInterval(cameBy, 1).unref();
  else cameBy();
  const lap = { p99Ms: delays.percentile(99) / MICROSECONDS, longestMs: delays.max / MICROSECONDS, sliceMs };
  process.stdout.write(`stopwatch ${++lines} ${JSON.stringify(lap)}\n`);
  delays.reset();
  sliceMs = 0;
  last = { at: performance.now(), processorMs: processorMs() };
});
