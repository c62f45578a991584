/** Feeds workstation changes to the notification rules and shows the results. */
import type { NoticeKind } from '../../../shared/contract/desktop.ts';
import type { Words } from '../../../shared/words/words.ts';
import type { Workstation } from '../../workstation-interface.ts';
import { NoticeRules } from './rules.ts';
import { noticeText, type NoticeText } from './texts.ts';

export type NoticeOptions = Readonly<{
  notify: (text: NoticeText) => void;
  /** Notifications are suppressed while the window has focus. */
  isWatched: () => boolean;
  words: () => Words;
  /** Checked for each notification. */
  wanted: (kind: NoticeKind) => boolean;
}>;

/** Notifies of future changes only, not of the current state. Returns a function that stops watching. */
export function followNotices(
  workstation: Pick<Workstation, 'shop' | 'watch' | 'watchHealth' | 'health'>,
  { notify, isWatched, words, wanted }: NoticeOptions,
): () => void {
  const rules = new NoticeRules(wanted);
  let timer: NodeJS.Timeout | undefined;
  let plannedAt: number | null = null;
  const now = () => performance.now();

  const plan = () => {
    const at = rules.nextAt;
    if (at === plannedAt) return;
    plannedAt = at;
    clearTimeout(timer);
    if (at !== null) timer = setTimeout(tell, Math.max(0, at - now()));
  };
  const tell = () => {
    plannedAt = null;
    const notices = rules.due(now());
    if (!isWatched()) for (const notice of notices) notify(noticeText(words(), notice, workstation.shop));
    plan();
  };

  rules.reset(workstation.shop);
  rules.health(workstation.health(), now());
  const stops = [
    workstation.watch({
      changes: ({ changes }) => {
        rules.changes(changes, now());
        plan();
      },
      reset: () => rules.reset(workstation.shop),
    }),
    workstation.watchHealth((health) => {
      rules.health(health, now());
      plan();
    }),
  ];
  return () => {
    clearTimeout(timer);
    for (const stop of stops) stop();
  };
}
