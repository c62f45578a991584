/**
 * Node brings its own modules along compiled, but V8 takes such code only under the flags that it was compiled with, which are
 * the defaults. Under any other flag each is compiled from its text, in three times as long.
 */
import { setFlagsFromString } from 'node:v8';

/** Those that a workstation and its packages ask for. One that is missing here only takes longer to load. */
const BUILT_IN = [
  ...['assert', 'child_process', 'cluster', 'crypto', 'dgram', 'dns', 'fs/promises', 'http', 'http2'],
  ...['https', 'os', 'perf_hooks', 'timers/promises', 'tls', 'tty', 'worker_threads', 'zlib'],
];

/** Loads them as Node has compiled them. To be called before any flag is set. */
export function loadBuiltIn(): void {
  // Given at the start (`node-flags.ts`). The heap was laid out by them, and V8 does not look at them again.
  setFlagsFromString('--max-semi-space-size=0 --min-semi-space-size=0');
  for (const name of BUILT_IN) process.getBuiltinModule(name);
}
