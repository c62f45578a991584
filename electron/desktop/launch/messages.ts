/** IPC messages between the desktop app and its launcher. */
import { z } from 'zod';

export const FromApp = z.union([
  /** The window is open and shows either the workstation or its startup error. */
  z.literal('ready'),
  /** The workstation has started. `rest` is its HTTP address, or null if HTTP is off. Sent before `ready`. */
  z.strictObject({ rest: z.string().nullable() }),
]);
export type FromApp = z.infer<typeof FromApp>;

/** `quit` acts like the Quit menu item; `reload` reloads the page. */
export const ToApp = z.enum(['quit', 'reload']);
export type ToApp = z.infer<typeof ToApp>;
