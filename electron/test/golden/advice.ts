/** What to do when the rules no longer give the golden data or the golden log. */
import { FORMAT } from '#shared/contract/format.ts';
import { RELEASES } from '../../node/upgrade/releases.ts';

/** Shops have the logs of a released format on disk, so its rules can no longer change. */
export const IS_RELEASED = RELEASES.some(({ format }) => format === FORMAT);

export const ADVICE = [
  'If the rules or the stored form were meant to change,',
  ...(IS_RELEASED
    ? [`raise FORMAT in shared/contract/format.ts, because format ${FORMAT} is released. Then`]
    : []),
  'extend shared/migrations/ for the stored data, and run `npm run golden`',
].join(' ');
