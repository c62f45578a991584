/**
 * Looks into a workstation's process from outside: `node --require ./probe.cjs …`, as Electron can as well. On SIGURG it says
 * one line on stdout, `probe N {"rss","heapUsed","loopP99","loopMax","handles","files"}`, the N-th of them: bytes after a
 * full collection, the event loop's delay in milliseconds since the line before, how many sockets, timers and the like are
 * open, and how many files (0 where the system does not tell).
 */
const { existsSync, readdirSync } = require('node:fs');
const { monitorEventLoopDelay } = require('node:perf_hooks');
const { setFlagsFromString } = require('node:v8');
const { runInNewContext } = require('node:vm');

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc');
/** The histogram counts whole intervals between its samples, so this much of each is not delay. */
const RESOLUTION_MS = 1;
const loop = monitorEventLoopDelay({ resolution: RESOLUTION_MS });
loop.enable();
let lines = 0;
/** Linux only. */
const OPEN_FILES = '/proc/self/fd';

process.on('SIGURG', () => {
  const delay = (nanoseconds) => Math.max(0, nanoseconds / 1e6 - RESOLUTION_MS);
  const [loopP99, loopMax] = [delay(loop.percentile(99)), delay(loop.max)];
  collect();
  const { rss, heapUsed } = process.memoryUsage();
  const handles = process.getActiveResourcesInfo().length;
  const files = existsSync(OPEN_FILES) ? readdirSync(OPEN_FILES).length : 0;
  lines += 1;
  process.stdout.write(
    `probe ${lines} ${JSON.stringify({ rss, heapUsed, loopP99, loopMax, handles, files })}\n`,
  );
  loop.reset();
});
