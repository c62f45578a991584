import { performance } from 'node:perf_hooks';
import { setFlagsFromString } from 'node:v8';

/** So long after the last work … */
const REST_MS = 20_000;
/** … memory counts for more than speed for so long: V8 asks every eight seconds whether it does. */
const SHRINKING_MS = 12_000;
/** An event loop that was busy for more than this share of its time had work, also where nothing changed. */
const BUSY = 0.1;

/**
 * Has V8 give back what work took once that is over: by itself it may take minutes to believe so. At work the same flag would
 * cost three changes in ten, and V8 gives up much of what it compiled, which takes it a second to compile anew.
 * @param busyShare of the time since it was last called, from 0 to 1
 * @returns to be called with each change
 */
export function shrinkAfterWork(busyShare: () => number = eventLoopShare()): () => void {
  let shrinking: NodeJS.Timeout | null = null;
  const end = () => {
    if (shrinking === null) return;
    clearTimeout(shrinking);
    shrinking = null;
    setFlagsFromString('--no-optimize-for-size');
  };
  const rest = setTimeout(() => {
    if (busyShare() > BUSY) return void rest.refresh();
    setFlagsFromString('--optimize-for-size');
    shrinking = setTimeout(end, SHRINKING_MS).unref();
  }, REST_MS).unref();
  return () => {
    end();
    // What counts is what comes after the last change.
    busyShare();
    rest.refresh();
  };
}

function eventLoopShare(): () => number {
  let last = performance.eventLoopUtilization();
  return () => {
    const before = last;
    last = performance.eventLoopUtilization();
    return performance.eventLoopUtilization(last, before).utilization;
  };
}
