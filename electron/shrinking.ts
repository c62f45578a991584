import { setFlagsFromString } from 'node:v8';

/** So long after the last change … */
const REST_MS = 20_000;
/** … memory counts for more than speed for so long: V8 asks every eight seconds whether it does. */
const SHRINKING_MS = 12_000;

/**
 * Has V8 give back what work took once that is over: by itself it may take minutes to believe so. At work the same flag would
 * cost three changes in ten.
 * @returns to be called with each change
 */
export function shrinkAfterWork(): () => void {
  let shrinking: NodeJS.Timeout | null = null;
  const end = () => {
    if (shrinking === null) return;
    clearTimeout(shrinking);
    shrinking = null;
    setFlagsFromString('--no-optimize-for-size');
  };
  const rest = setTimeout(() => {
    setFlagsFromString('--optimize-for-size');
    shrinking = setTimeout(end, SHRINKING_MS).unref();
  }, REST_MS).unref();
  return () => {
    end();
    rest.refresh();
  };
}
