import type { Meta } from '../results.ts';

/** Log metadata for the command at `index`. Commands are 1 ms apart. */
export function metaOf(index: number): Meta {
  const actor = Object.freeze({ operator: 'Ada', workstation: 'Office' });
  return Object.freeze({ at: 999 + index, index, actor });
}

const STEP_MS = 400;

/** Like `metaOf`, but spaces commands far enough apart for short prints to make progress. */
export const pacedMeta = (index: number): Meta => Object.freeze({ ...metaOf(index), at: index * STEP_MS });
