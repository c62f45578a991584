/** The events that can produce a notification. */
import type { AttentionItem } from '#shared/attention/item.ts';
import type { NoticeKind } from '#shared/contract/desktop.ts';
import type { Health } from '#shared/contract/health.ts';
import type { Job, Print, Spool } from '#shared/domain/model.ts';

export type RecordNotification =
  | Readonly<{ kind: 'finished'; job: Job; /** The one that made the last copy. */ printer: string | null }>
  | Readonly<{ kind: 'outside'; print: Print }>
  | Readonly<{ kind: 'low'; spool: Spool }>;
export type QuorumNotification = Readonly<{ kind: 'lost' | 'back'; health: Health }>;
/** Replaces a burst of notifications, such as when a workstation catches up. */
type SummaryNotification = Readonly<{ kind: 'summary'; finished: number; low: number }>;

/** A join request. `name` is chosen by the joiner. */
export type JoinNotification = Readonly<{ kind: 'joinRequest'; name: string }>;

type AttentionNotification = Readonly<{ kind: 'attention'; items: readonly AttentionItem[] }>;

export type AppNotification =
  RecordNotification | QuorumNotification | SummaryNotification | JoinNotification | AttentionNotification;

/** Returns the setting that controls a notification. */
export function settingFor({ kind }: AppNotification): NoticeKind {
  if (kind === 'outside') return 'finished';
  return kind === 'lost' || kind === 'back' ? 'readOnly' : kind;
}
