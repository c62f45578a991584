/** Decides whether a printer needs a person. The cards, the tray and notifications all use this. */
import type { Print, Printer } from '../domain/model.ts';
import type { PrinterStatus } from './printer-status.ts';

/**
 * `unknown`: a person must say how a print ended. `failed`: see `connection.failure`. `question`: the printer waits for
 * an answer before it prints.
 */
export type Attention = 'unknown' | 'failed' | 'error' | 'paused' | 'question' | 'offline';

/** These do not go away by themselves. */
const SETUP_PROBLEMS: ReadonlySet<string> = new Set([
  'wrongKey',
  'keyMissing',
  'identityChanged',
  'certificateChanged',
]);

/**
 * Returns the most urgent reason, or null. A plate to clear is routine, and so is an idle printer that is switched
 * off or under maintenance.
 * @param print the printer's running print
 */
export function attentionOf(
  { connection, state }: Pick<Printer, 'connection' | 'state'>,
  print: Pick<Print, 'attempt'> | null | undefined,
  status: PrinterStatus | null | undefined,
): Attention | null {
  if (print?.attempt?.state === 'unknown') return 'unknown';
  if (connection === null) return null;
  const isPrinting = Boolean(print ?? connection.external);
  if (state === 'maintenance' && !isPrinting) return null;
  if (connection.failure !== null) return 'failed';
  return status ? reportedAttention(status, isPrinting) : null;
}

function reportedAttention(
  { state, problem, busyWith }: PrinterStatus,
  isPrinting: boolean,
): Attention | null {
  if (state === 'error' || state === 'paused') return state;
  // Without a print, whoever raised the question is standing at the printer.
  if (state === 'busy' && busyWith?.kind === 'question' && isPrinting) return 'question';
  // Without a problem, the connection is only being opened or handed over.
  if (state !== 'offline' || problem === null) return null;
  return isPrinting || SETUP_PROBLEMS.has(problem.code) ? 'offline' : null;
}
