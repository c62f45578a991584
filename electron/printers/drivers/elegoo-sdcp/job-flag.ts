/**
 * `CurrentStatus` has a code for a print, which tells a start before the print's stage does. But in pycentauri's notes on
 * real printers, an idle one has that code too. Pure.
 */
import type { Status } from './messages.ts';
import { ACTIVITY } from './tracker.ts';

/** No start takes this long to show a stage or a name. */
export const STUCK_MS = 5000;
/** Idle, stopped and complete. */
const RESTING_STAGES = [0, 8, 9];

export class JobFlag {
  #verdict: 'reliable' | 'stuck' | null = null;
  #restingSince = Infinity;
  #lastFile: string | null = null;

  /** Must get every status, in order. Returns it without that code if this printer never clears it, and is at rest. */
  correct(status: Status, now: number): Status {
    const {
      CurrentStatus,
      PrintInfo: { Status: stage, Filename: file },
    } = status;
    const others = CurrentStatus.filter((code) => code !== ACTIVITY.job);
    if (CurrentStatus.includes(ACTIVITY.idle)) this.#verdict = 'reliable';
    if (!RESTING_STAGES.includes(stage ?? -1)) this.#lastFile = file;
    const isResting = RESTING_STAGES.includes(stage ?? -1) && (file === null || file === this.#lastFile);
    this.#restingSince = isResting ? Math.min(this.#restingSince, now) : Infinity;
    if (now - this.#restingSince >= STUCK_MS) this.#verdict ??= 'stuck';
    return isResting && this.#verdict === 'stuck' ? { ...status, CurrentStatus: others } : status;
  }
}
