/** Feeds workstation changes to the notification rules and shows the results. */
import type { NoticeKind } from '#shared/contract/desktop.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { NotificationRules } from './rules.ts';
import { formatNotification, type NotificationText } from './format.ts';
import type { LiveSource } from '../../api/live-input.ts';
import { watchAlarms } from '../attention.ts';

export type NotificationOptions = Readonly<{
  notify: (text: NotificationText) => void;
  /** Notifications are suppressed while the window has focus. */
  isFocused: () => boolean;
  translator: () => Translator;
  /** Whether the user wants this kind. It is asked for each notification, so a new setting applies at once. */
  isEnabled: (kind: NoticeKind) => boolean;
}>;

/** Notifies of future changes, and of trouble. Returns a function that stops watching. */
export function watchNotifications(
  workstation: Pick<Workstation, 'shop' | 'watch' | 'watchHealth' | 'health'> & LiveSource,
  { notify, isFocused, translator, isEnabled }: NotificationOptions,
): () => void {
  const rules = new NotificationRules(isEnabled);
  let timer: NodeJS.Timeout | undefined;
  let scheduledAt: number | null = null;
  const now = () => performance.now();

  const schedule = () => {
    const at = rules.nextAt;
    if (at === scheduledAt) return;
    scheduledAt = at;
    clearTimeout(timer);
    if (at !== null) timer = setTimeout(deliver, Math.max(0, at - now()));
  };
  const deliver = () => {
    scheduledAt = null;
    const notifications = rules.takeDue(now());
    if (!isFocused())
      for (const notification of notifications)
        notify(formatNotification(translator(), notification, workstation.shop));
    schedule();
  };

  rules.reset(workstation.shop);
  rules.onHealth(workstation.health(), now());
  const unsubscribers = [
    workstation.watch({
      changes: ({ changes }) => {
        rules.onChanges(changes, now());
        schedule();
      },
      reset: () => rules.reset(workstation.shop),
    }),
    watchAlarms(workstation, (items) => {
      if (isEnabled('attention') && !isFocused())
        notify(formatNotification(translator(), { kind: 'attention', items }, workstation.shop));
    }),
    workstation.watchHealth((health) => {
      rules.onHealth(health, now());
      schedule();
    }),
  ];
  return () => {
    clearTimeout(timer);
    for (const stop of unsubscribers) stop();
  };
}
