/** Combines the notification rules: takes timestamped events and returns the notifications that are due. */
import type { NoticeKind } from '#shared/contract/desktop.ts';
import type { Health } from '#shared/contract/health.ts';
import type { Change, Shop } from '#shared/domain/model.ts';
import { Batch } from './batching.ts';
import { JoinRequests } from './join-requests.ts';
import { Quorum } from './quorum.ts';
import { RecordRules } from './record-changes.ts';
import { type AppNotification, settingFor } from './types.ts';

/** The rules are deterministic, because the caller supplies the time, in monotonic milliseconds. */
export class NotificationRules {
  readonly #records = new RecordRules();
  readonly #quorum = new Quorum();
  readonly #requests = new JoinRequests();
  readonly #batch = new Batch();
  readonly #schedules = [this.#quorum, this.#requests, this.#batch];
  readonly #isEnabled: (kind: NoticeKind) => boolean;

  /** @param enabled checked for each notification */
  constructor(enabled: (kind: NoticeKind) => boolean = () => true) {
    this.#isEnabled = enabled;
  }

  /** Sets the baseline, at startup and after a snapshot. */
  reset(shop: Pick<Shop, 'jobs' | 'prints' | 'spools'>): void {
    this.#records.reset(shop);
  }

  onHealth(health: Health, now: number): void {
    this.#quorum.observe(health, now);
    this.#requests.observe(health, now);
  }

  onChanges(changes: readonly Change[], now: number): void {
    // Disabled kinds do not count towards a summary.
    for (const notification of this.#records.apply(changes))
      if (this.#isEnabled(settingFor(notification))) this.#batch.add(notification, now);
  }

  /** When the next notification is due, or null if none is pending. */
  get nextAt(): number | null {
    const at = Math.min(...this.#schedules.map(({ dueAt }) => dueAt));
    return at === Infinity ? null : at;
  }

  /** Removes and returns the notifications due by `now`. */
  takeDue(now: number): readonly AppNotification[] {
    return this.#schedules
      .flatMap((schedule) => (schedule.dueAt <= now ? schedule.take(now) : []))
      .filter((notification) => this.#isEnabled(settingFor(notification)));
  }
}
