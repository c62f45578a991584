/** Feeds workstation changes to the notification rules and shows the results. */
import type { NoticeKind } from '#shared/contract/desktop.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import type { Library } from '../../api/library-interface.ts';
import { readPlatePicture } from '../../api/plate-picture.ts';
import { NotificationRules } from './rules.ts';
import { formatNotification, type NotificationText } from './format.ts';
import { type ItemSource, watchAlarms } from '../attention.ts';
import type { AppNotification } from './types.ts';

export type NotificationOptions = Readonly<{
  notify: (text: NotificationText, picture?: Uint8Array) => void;
  /** Notifications are suppressed while the window has focus. */
  isFocused: () => boolean;
  translator: () => Translator;
  /** Whether the user wants this kind. It is asked for each notification, so a new setting applies at once. */
  isEnabled: (kind: NoticeKind) => boolean;
}>;

/** Returns the one print, job or item that a notification is about, if there is one. */
function subjectOf(notification: AppNotification) {
  if (notification.kind === 'finished' || notification.kind === 'outside') return notification;
  return notification.kind === 'attention' && notification.items.length === 1
    ? { item: notification.items[0] }
    : {};
}

/** Notifies of future changes, and of trouble. Returns a function that stops watching. */
export function watchNotifications(
  workstation: Pick<Workstation, 'shop' | 'watch' | 'watchHealth' | 'health'> &
    ItemSource &
    Readonly<{ library: Pick<Library, 'openThumbnail'> }>,
  { notify, isFocused, translator, isEnabled }: NotificationOptions,
): () => void {
  const rules = new NotificationRules(isEnabled);
  let timer: NodeJS.Timeout | undefined;
  let scheduledAt: number | null = null;
  const now = () => performance.now();

  const show = (notification: AppNotification) => {
    const text = formatNotification(translator(), notification, workstation.shop);
    const reading = readPlatePicture(workstation.library, workstation.shop, subjectOf(notification));
    if (reading === null) notify(text);
    else void reading.then((picture) => notify(text, picture?.bytes));
  };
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
    if (!isFocused()) for (const notification of notifications) show(notification);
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
      if (isEnabled('attention') && !isFocused()) show({ kind: 'attention', items });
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
