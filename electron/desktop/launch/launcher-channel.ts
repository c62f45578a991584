/** The app's side of the IPC channel to its launcher. */
import { type FromApp, ToApp } from './messages.ts';

export type LauncherHandlers = Readonly<Record<ToApp, () => void>>;

/** Does nothing if there is no launcher. */
export function notifyLauncher(message: FromApp): void {
  if (process.connected) process.send?.(message, undefined, undefined, () => undefined);
}

/** Handles the launcher's commands, and quits when the launcher exits so that the app is never orphaned. */
export function listenToLauncher(handlers: LauncherHandlers): void {
  process.on('message', (message) => {
    const { data } = ToApp.safeParse(message);
    if (data !== undefined) handlers[data]();
  });
  process.once('disconnect', handlers.quit);
  // False means already disconnected; undefined means there never was a channel.
  if ((process.connected as boolean | undefined) === false) handlers.quit();
}
