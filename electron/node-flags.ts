/**
 * What Node is started with for a workstation without a window: unlike those in `engine.ts`, these cannot be set once it runs.
 * They keep the pauses of garbage collection short and few (docs/performance.md); nothing else depends on them.
 * Those that are V8's are named in `built-in.ts` once more.
 */
export const NODE_FLAGS = [
  // As many threads for V8 as there are cores to spare. Node's four take the event loop's core where there are two.
  '--v8-pool-size=0',
  // Half of Node 20's room for new objects, in MB: a pause is as long as it takes to copy those that are still in use.
  '--max-semi-space-size=8',
  // What it begins with and goes back to at rest. With V8's own 1 MB a start collects more than eighty times.
  '--min-semi-space-size=4',
] as const;
