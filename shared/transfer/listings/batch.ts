import { MAX_CHANGE_BYTES } from '../../contract/limits.ts';
import { MAX_BATCH, type SingleInput } from '../../domain/commands.ts';

const encoder = new TextEncoder();

/** Returns a function that says whether each further command still fits into one batch. The rest waits for a second import. */
export function batchLimiter(): (command: SingleInput) => boolean {
  let count = 0;
  let bytes = 0;
  return (command) => {
    count += 1;
    bytes += encoder.encode(JSON.stringify(command)).length;
    // The batch itself and the commas between its commands take up to 2 KB.
    return count === 1 || (count <= MAX_BATCH && bytes <= MAX_CHANGE_BYTES - 2_048);
  };
}
