import type { Meta } from '../answers.ts';
import { RULES_VERSION } from '../versions.ts';

/** What the log adds to a command at that index; a millisecond passes between two. */
export function metaOf(index: number): Meta {
  const actor = Object.freeze({ operator: 'Ada', workstation: 'Office' });
  return Object.freeze({ at: 999 + index, index, version: RULES_VERSION, actor });
}

const STEP_MS = 400;

/** The same, but that some time passes between two: prints of a second or more get somewhere. */
export const pacedMeta = (index: number): Meta => Object.freeze({ ...metaOf(index), at: index * STEP_MS });
