/** The events that can produce a notification. */
import type { AttentionItem } from '#shared/attention/item.ts';
import type { NoticeKind } from '#shared/contract/desktop.ts';
import type { Health } from '#shared/contract/health.ts';
import type { Job, Print, Spool } from '#shared/domain/model.ts';

export type RecordNotification =
  // `printer` is the printer that made the job's last copy.
  | Readonly<{ kind: 'finished'; job: Job; printer: string | null; hasOpenAlarm?: boolean }>
  | Readonly<{ kind: 'outside'; print: Print }>
  | Readonly<{ kind: 'low'; spool: Spool }>;

export type AppNotification =
  | RecordNotification
  | Readonly<{ kind: 'lost' | 'back'; health: Health }>
  // A summary replaces a burst of notifications, such as when a workstation catches up.
  | Readonly<{ kind: 'summary'; finished: number; low: number }>
  // `name` is chosen by the joiner.
  | Readonly<{ kind: 'joinRequest'; name: string }>
  | Readonly<{ kind: 'attention'; items: readonly AttentionItem[] }>;

/** Holds notifications back until they are due. Times are monotonic milliseconds. */
export interface Schedule {
  /** When the waiting notifications are due, or Infinity if there are none. */
  readonly dueAt: number;
  /** Removes and returns the waiting notifications. Call it only once they are due. */
  take(now: number): readonly AppNotification[];
}

/** Returns the setting that controls a notification. */
export function settingFor({ kind }: AppNotification): NoticeKind {
  if (kind === 'outside') return 'finished';
  return kind === 'lost' || kind === 'back' ? 'readOnly' : kind;
}
