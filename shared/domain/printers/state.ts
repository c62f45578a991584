/** A printer's state as the screens, the API's filter and the CLI show it. */
import type { Printer } from './schema.ts';
import type { NEEDS_CLEARING } from '../machines/schema.ts';

/** `free` is shown as Idle. */
export type DisplayedState = 'printing' | 'free' | typeof NEEDS_CLEARING | 'maintenance' | 'retired';

export function getPrinterState(
  printer: Pick<Printer, 'state' | 'print' | 'retired' | 'connection'>,
): DisplayedState {
  if (printer.retired) return 'retired';
  if (printer.print !== null || printer.connection?.external) return 'printing';
  return printer.state === 'ready' ? 'free' : printer.state;
}
