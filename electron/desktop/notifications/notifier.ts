/** Shows native notifications on a best-effort basis. */
import type { Logger } from '../../platform/logging/logger.ts';
import type { NotificationText } from './format.ts';

/** The subset of Electron's Notification that is used here. */
interface NativeNotification {
  on(event: 'click' | 'close', listener: () => void): unknown;
  on(event: 'failed', listener: (event: unknown, error: string) => void): unknown;
  show(): void;
}

/** The injected Electron APIs. */
export type NotifierAdapter = Readonly<{
  isSupported: () => boolean;
  /** `picture` is a PNG or JPEG, which replaces the icon. */
  create: (
    options: { title: string; body: string; icon?: string },
    picture?: Uint8Array,
  ) => NativeNotification;
  /** Draws attention to the app in another way. macOS refuses the notifications of an app whose signature it rejects. */
  signal?: () => void;
}>;

export type NotifierOptions = Readonly<{
  adapter: NotifierAdapter;
  /** Path of a PNG. Omit it on systems that add the app icon themselves. */
  icon?: string;
  /** Called when a notification is clicked. */
  show: () => void;
  log: Logger;
}>;

/** Recent notifications are retained, because a garbage-collected one no longer receives clicks. */
const MAX_RETAINED = 20;

export function createNotifier({
  adapter,
  icon,
  show,
  log,
}: NotifierOptions): (text: NotificationText, picture?: Uint8Array) => void {
  const retained = new Set<unknown>();
  return ({ title, body }, picture) => {
    try {
      if (!adapter.isSupported()) return;
      const notification = adapter.create({ title, body, ...(icon === undefined ? {} : { icon }) }, picture);
      const release = () => retained.delete(notification);
      notification.on('click', () => {
        release();
        show();
      });
      notification.on('close', release);
      notification.on('failed', (_event, error) => {
        release();
        log.warn({ err: error }, 'Could not show a notification.');
        adapter.signal?.();
      });
      retained.add(notification);
      for (const oldest of retained) {
        if (retained.size <= MAX_RETAINED) break;
        retained.delete(oldest);
      }
      notification.show();
    } catch (cause) {
      log.warn({ err: cause }, 'Could not show a notification.');
    }
  };
}
