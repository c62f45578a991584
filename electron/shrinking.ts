import { performance } from 'node:perf_hooks';
import { setFlagsFromString } from 'node:v8';

/** So long after the last work … */
const REST_MS = 20_000;
/** … memory counts for more than speed for so long: V8 asks every eight seconds whether it does. */
const SHRINKING_MS = 12_000;
/** An event loop that was busy for more than this share of its time had work, also where nothing changed. */
const BUSY = 0.1;

/** So many changes without a rest are a flood. A file that is imported counts as one. */
const FLOOD = 1_000;

/**
 * Whether new objects may get more room, up to what `node-flags.ts` allows. In a flood of changes few of them stay, and twice the
 * room saves an eighth of the time. Of a program, a snapshot or a file that is loaded nearly all stay: there it only doubles the pauses.
 */
export function letNewSpaceGrow(may: boolean): void {
  setFlagsFromString(`--semi-space-growth-factor=${may ? 2 : 1}`);
}

/**
 * Has V8 give back what work took once that is over: by itself it may take minutes to believe so. At work the same flag would
 * cost three changes in ten, and V8 gives up much of what it compiled, which takes it a second to compile anew. New objects get
 * more room again with the next flood.
 * @param busyShare of the time since it was last called, from 0 to 1
 * @returns to be called with the number of changes (entries of the log) whenever the records have changed
 */
export function shrinkAfterWork(busyShare: () => number = eventLoopShare()): (changes: number) => void {
  let sinceRest = 0;
  let shrinking: NodeJS.Timeout | null = null;
  const end = () => {
    if (shrinking === null) return;
    clearTimeout(shrinking);
    shrinking = null;
    setFlagsFromString('--no-optimize-for-size');
  };
  const rest = setTimeout(() => {
    if (busyShare() > BUSY) return void rest.refresh();
    sinceRest = 0;
    letNewSpaceGrow(false);
    setFlagsFromString('--optimize-for-size');
    shrinking = setTimeout(end, SHRINKING_MS).unref();
  }, REST_MS).unref();
  return (changes) => {
    end();
    if (sinceRest < FLOOD && sinceRest + changes >= FLOOD) letNewSpaceGrow(true);
    sinceRest += changes;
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
