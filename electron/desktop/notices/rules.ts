/** Combines the notification rules: takes timestamped events and returns the notifications that are due. */
import type { NoticeKind } from '../../../shared/contract/desktop.ts';
import type { Health } from '../../../shared/contract/health.ts';
import type { Change, Shop } from '../../../shared/domain/model.ts';
import { dueAt as gatheredDueAt, gather, NOTHING, summed } from './gather.ts';
import { dueAt as majorityDueAt, heard, tell, UNKNOWN } from './majority.ts';
import { type JoinNotice, kindOf, type Notice } from './notice.ts';
import { RecordRules } from './records.ts';
import { asked, NO_REQUESTS } from './requests.ts';

/** Deterministic: the caller supplies monotonic time in ms. */
export class NoticeRules {
  readonly #records = new RecordRules();
  #majority = UNKNOWN;
  #gathered = NOTHING;
  #requests = NO_REQUESTS;
  #asks: { notice: JoinNotice; at: number } | null = null;
  readonly #wanted: (kind: NoticeKind) => boolean;

  /** @param enabled checked for each notification */
  constructor(wanted: (kind: NoticeKind) => boolean = () => true) {
    this.#wanted = wanted;
  }

  /** Sets the baseline, at startup and after a snapshot. */
  reset(shop: Pick<Shop, 'jobs' | 'spools'>): void {
    this.#records.reset(shop);
  }

  health(health: Health, now: number): void {
    this.#majority = heard(this.#majority, health, now);
    const { requests, notice } = asked(this.#requests, health, now);
    this.#requests = requests;
    if (notice !== null) this.#asks = { notice, at: now };
  }

  changes(changes: readonly Change[], now: number): void {
    // Disabled kinds do not count towards a summary.
    const wanted = this.#records.apply(changes).filter((notice) => this.#wanted(kindOf(notice)));
    this.#gathered = gather(this.#gathered, wanted, now);
  }

  /** When the next notification is due, or null if none is pending. */
  get nextAt(): number | null {
    const times = [
      majorityDueAt(this.#majority),
      gatheredDueAt(this.#gathered),
      this.#asks?.at ?? null,
    ].filter((at) => at !== null);
    return times.length === 0 ? null : Math.min(...times);
  }

  /** Removes and returns the notifications due by `now`. */
  due(now: number): readonly Notice[] {
    return this.#due(now).filter((notice) => this.#wanted(kindOf(notice)));
  }

  #due(now: number): readonly Notice[] {
    const { majority, notices: changed } = tell(this.#majority, now);
    this.#majority = majority;
    const notices = [...changed, ...(this.#asks === null ? [] : [this.#asks.notice])];
    this.#asks = null;
    const at = gatheredDueAt(this.#gathered);
    if (at === null || at > now) return notices;
    const records = summed(this.#gathered);
    this.#gathered = NOTHING;
    return [...notices, ...records];
  }
}
