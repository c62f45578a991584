/** The events that can produce a notification. */
import type { NoticeKind } from '../../../shared/contract/desktop.ts';
import type { Health } from '../../../shared/contract/health.ts';
import type { Job, Spool } from '../../../shared/domain/model.ts';

export type RecordNotice = Readonly<{ kind: 'finished'; job: Job }> | Readonly<{ kind: 'low'; spool: Spool }>;
export type MajorityNotice = Readonly<{ kind: 'lost' | 'back'; health: Health }>;
/** Replaces a burst of notifications, such as when a workstation catches up. */
export type SummaryNotice = Readonly<{ kind: 'summary'; finished: number; low: number }>;

/** A join request. `name` is chosen by the joiner. */
export type JoinNotice = Readonly<{ kind: 'asks'; name: string }>;

export type Notice = RecordNotice | MajorityNotice | SummaryNotice | JoinNotice;

/** Returns the setting that controls a notification. */
export function kindOf({ kind }: Notice): NoticeKind {
  return kind === 'lost' || kind === 'back' ? 'majority' : kind;
}
