/** Decides whether a printer needs a person. The cards, the tray and notifications all use this. */
import type { Print, Printer } from '../domain/model.ts';
import { standingFault } from '../domain/printers/machine.ts';
import { SETUP_PROBLEMS } from '../domain/printers/connection.ts';
import { faultDetail, type PrinterStatus } from './printer-status.ts';

/**
 * `unknown`: a person must say how a print ended. `failed`: see `connection.failure`. `question`: the printer waits for
 * an answer before it prints. `fault`: see `printer.fault`.
 */
export type Attention = 'unknown' | 'fault' | 'failed' | 'error' | 'paused' | 'question' | 'offline';

/**
 * Returns every reason, the most urgent first. A plate to clear is routine, and so is an idle printer that is switched
 * off or under maintenance.
 * @param print the printer's running print
 */
export function attentionsOf(
  printer: Pick<Printer, 'connection' | 'state' | 'fault'>,
  print: Pick<Print, 'attempt'> | null | undefined,
  status: PrinterStatus | null | undefined,
): Attention[] {
  const others = otherAttentions(printer, print, status);
  // Whoever put the printer into maintenance knows.
  return printer.fault === null || printer.state === 'maintenance' ? others : ['fault', ...others];
}

function otherAttentions(
  { connection, state }: Pick<Printer, 'connection' | 'state'>,
  print: Pick<Print, 'attempt'> | null | undefined,
  status: PrinterStatus | null | undefined,
): Attention[] {
  if (print?.attempt?.state === 'unknown') return ['unknown'];
  if (connection === null) return [];
  const isPrinting = Boolean(print ?? connection.external);
  if (state === 'maintenance' && !isPrinting) return [];
  const reported = status ? reportedAttention(status, isPrinting) : null;
  const { failure } = connection;
  if (failure === null) return reported === null ? [] : [reported];
  // A failure stays until someone dismisses it, so it must not hide what happens to the printer afterwards.
  const isSameFault =
    failure.code === 'printFailed' && !isPrinting && faultDetail(status?.faults[0]) === failure.detail;
  if (reported === null || (reported === 'error' && isSameFault)) return ['failed'];
  return reported === 'offline' ? ['failed', reported] : [reported, 'failed'];
}

/** Returns the most urgent of `attentionsOf`, or null. */
export const attentionOf = (...subject: Parameters<typeof attentionsOf>): Attention | null =>
  attentionsOf(...subject)[0] ?? null;

function reportedAttention(
  { state, problem, busyWith, faults }: PrinterStatus,
  isPrinting: boolean,
): Attention | null {
  if (state === 'error' || state === 'paused') return state;
  if (state === 'idle' && standingFault({ state, faults })) return 'error';
  // Without a print, whoever raised the question is standing at the printer.
  if (state === 'busy' && busyWith?.kind === 'question' && isPrinting) return 'question';
  // Without a problem, the connection is only being opened or handed over.
  if (state !== 'offline' || problem === null) return null;
  return isPrinting || SETUP_PROBLEMS.has(problem.code) ? 'offline' : null;
}
