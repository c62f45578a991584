/**
 * Loads the modules of Node that a workstation needs, as Node has compiled them. V8 takes such code only under the flags that it
 * was compiled with, which are the defaults; under any other each module is compiled from its text, in three times as long.
 * So this runs before `engine.ts` sets its flags.
 */
import { createRequire } from 'node:module';
import { setFlagsFromString } from 'node:v8';

/** Those that the workstation and its packages ask for. One that is missing here only takes longer to load. */
const BUILT_IN = [
  ...['assert', 'child_process', 'cluster', 'crypto', 'dgram', 'dns', 'fs/promises', 'http', 'http2'],
  ...['https', 'os', 'perf_hooks', 'timers/promises', 'tls', 'tty', 'vm', 'worker_threads', 'zlib'],
];

// Those of `node-flags.ts` go back to their default, 0. The heap was laid out by them, and stays so.
setFlagsFromString('--max-semi-space-size=0 --min-semi-space-size=0');
const load = createRequire(import.meta.url);
for (const name of BUILT_IN) load(`node:${name}`);
