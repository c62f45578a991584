/**
 * Works out why a print stopped. A printer says FAILED for a cancellation too. The code that tells them apart can come
 * just before or after that, and a cancellation's code shows only for a few seconds.
 */
import { type Code, codesOf, errorCode, FATAL, isCancelCode, PRINT_ERROR, SERIOUS } from './faults.ts';
import type { Print } from './messages.ts';

/** How far a code may be from the ending that it explains. An A1 or P1 sends a delta every second or two. */
export const CODE_DELAY_MS = 3000;

/** `since` is -Infinity for a code that is older than the run, and `until` is Infinity while it stands. */
type Sighting = Code & { since: number; until: number };

/** Collects the evidence about one run. Times are monotonic ms. */
export class Ending {
  stoppedAt: number | null = null;
  #wasWatched = false;
  #wasCancelled = false;
  #isNew = true;
  readonly #sightings = new Map<string, Sighting>();

  /** @param isActive whether the run is still going on */
  observe(before: Print, status: Print, isActive: boolean, now: number): void {
    this.#wasWatched ||= isActive;
    if (!isActive) this.stoppedAt ??= now;
    if (now > (this.stoppedAt ?? now) + CODE_DELAY_MS) return;

    // The X1 and H2 series keep a code in `fail_reason`, which may be that of the previous run.
    const reason =
      status.fail_reason !== before.fail_reason && !(this.#isNew && isActive) ? status.fail_reason : 0;
    const error = status.print_error !== before.print_error ? status.print_error : 0;
    this.#wasCancelled ||= isCancelCode(error) || isCancelCode(reason);

    const codes = codesOf(status);
    const hasResumed = before.gcode_state === 'PAUSE' && status.gcode_state === 'RUNNING';
    for (const [code, sighting] of this.#sightings) {
      if (codes.some((reported) => reported.code === code)) continue;
      sighting.until = Math.min(sighting.until, now);
      if (hasResumed || (isActive && sighting.until < now - CODE_DELAY_MS)) this.#sightings.delete(code);
    }
    const old = this.#isNew ? codesOf(isActive ? status : before) : [];
    for (const reported of [...codes, ...errorCode(reason)]) {
      if (this.#sightings.get(reported.code)?.until === Infinity) continue;
      const isOld = old.some(({ code }) => code === reported.code);
      this.#sightings.set(reported.code, { ...reported, since: isOld ? -Infinity : now, until: Infinity });
    }
    this.#isNew = false;
  }

  /** The codes that explain the stop. A warning with which the printer went on printing does not. */
  reasons(): Sighting[] {
    const { stoppedAt } = this;
    if (stoppedAt === null || this.#wasCancelled) return [];
    const from = stoppedAt - CODE_DELAY_MS;
    return [...this.#sightings.values()].filter(
      ({ severity, since, until }) =>
        until >= from && (severity <= FATAL || (severity === SERIOUS ? since > -Infinity : since >= from)),
    );
  }

  /** @param isFailed whether the printer says FAILED rather than IDLE. It is `undecided` while a code may yet come. */
  outcome(isFailed: boolean, now: number): 'cancelled' | 'failed' | 'undecided' | null {
    if (this.#wasCancelled) return 'cancelled';
    const reasons = this.reasons();
    if (!isFailed) return this.#wasWatched && reasons.length > 0 ? 'failed' : null;
    // A code can have been dismissed while nobody was watching, so its absence proves nothing.
    if (!this.#wasWatched) return 'failed';
    const stoppedAt = this.stoppedAt ?? now;
    const isExplained = reasons.some(({ severity, since }) => severity === PRINT_ERROR && since >= stoppedAt);
    if (!isExplained && now < stoppedAt + CODE_DELAY_MS) return 'undecided';
    return reasons.length > 0 ? 'failed' : 'cancelled';
  }
}
