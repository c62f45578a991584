/** Combines the notification rules: takes timestamped events and returns the notifications that are due. */
import type { NoticeKind } from '#shared/contract/desktop.ts';
import type { Health } from '#shared/contract/health.ts';
import type { Change, Shop } from '#shared/domain/model.ts';
import { dueAt as batchDueAt, addToBatch, EMPTY_BATCH, summarise } from './batching.ts';
import { dueAt as quorumDueAt, observeHealth, takeDue, INITIAL_QUORUM_STATE } from './quorum.ts';
import { type JoinNotification, settingFor, type AppNotification } from './types.ts';
import { RecordRules } from './record-changes.ts';
import { observeJoinRequests, NO_REQUESTS } from './join-requests.ts';

/** Deterministic: the caller supplies monotonic time in ms. */
export class NotificationRules {
  readonly #records = new RecordRules();
  #quorum = INITIAL_QUORUM_STATE;
  #batch = EMPTY_BATCH;
  #requests = NO_REQUESTS;
  #pendingJoin: { notification: JoinNotification; at: number } | null = null;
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
    this.#quorum = observeHealth(this.#quorum, health, now);
    const { requests, notification } = observeJoinRequests(this.#requests, health, now);
    this.#requests = requests;
    if (notification !== null) this.#pendingJoin = { notification, at: now };
  }

  onChanges(changes: readonly Change[], now: number): void {
    // Disabled kinds do not count towards a summary.
    const enabled = this.#records
      .apply(changes)
      .filter((notification) => this.#isEnabled(settingFor(notification)));
    this.#batch = addToBatch(this.#batch, enabled, now);
  }

  /** When the next notification is due, or null if none is pending. */
  get nextAt(): number | null {
    const times = [quorumDueAt(this.#quorum), batchDueAt(this.#batch), this.#pendingJoin?.at ?? null].filter(
      (at) => at !== null,
    );
    return times.length === 0 ? null : Math.min(...times);
  }

  /** Removes and returns the notifications due by `now`. */
  takeDue(now: number): readonly AppNotification[] {
    return this.#takeDue(now).filter((notification) => this.#isEnabled(settingFor(notification)));
  }

  #takeDue(now: number): readonly AppNotification[] {
    const { quorum: majority, notifications: changed } = takeDue(this.#quorum, now);
    this.#quorum = majority;
    const notifications = [
      ...changed,
      ...(this.#pendingJoin === null ? [] : [this.#pendingJoin.notification]),
    ];
    this.#pendingJoin = null;
    const at = batchDueAt(this.#batch);
    if (at === null || at > now) return notifications;
    const records = summarise(this.#batch);
    this.#batch = EMPTY_BATCH;
    return [...notifications, ...records];
  }
}
