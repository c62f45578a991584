/** Shows native notifications on a best-effort basis. */
import type { Logger } from '../../logging/logger.ts';
import type { NoticeText } from './texts.ts';

/** The subset of Electron's Notification that is used here. */
export interface NativeNotification {
  on(event: 'click' | 'close', listener: () => void): unknown;
  on(event: 'failed', listener: (event: unknown, error: string) => void): unknown;
  show(): void;
}

/** The injected Electron APIs. */
export type NotifierKit = Readonly<{
  isSupported: () => boolean;
  create: (options: { title: string; body: string; icon?: string }) => NativeNotification;
}>;

export type NotifierOptions = Readonly<{
  kit: NotifierKit;
  /** Path of a PNG. Omit it on systems that add the app icon themselves. */
  icon?: string;
  /** Called when a notification is clicked. */
  show: () => void;
  log: Logger;
}>;

/** Recent notifications are retained, because a garbage-collected one no longer receives clicks. */
const HELD = 20;

export function createNotifier({ kit, icon, show, log }: NotifierOptions): (text: NoticeText) => void {
  const held = new Set<unknown>();
  return ({ title, body }) => {
    try {
      if (!kit.isSupported()) return;
      const notification = kit.create({ title, body, ...(icon === undefined ? {} : { icon }) });
      const forget = () => held.delete(notification);
      notification.on('click', () => {
        forget();
        show();
      });
      notification.on('close', forget);
      notification.on('failed', (_event, error) => {
        forget();
        log.warn({ err: error }, 'Could not show a notification.');
      });
      held.add(notification);
      for (const oldest of held) {
        if (held.size <= HELD) break;
        held.delete(oldest);
      }
      notification.show();
    } catch (cause) {
      log.warn({ err: cause }, 'Could not show a notification.');
    }
  };
}
