/**
 * Holds a printer after a heater or firmware fault, until a person releases it. See docs/development/printing.md#holds.
 */
import { z } from 'zod';
import { distinct } from '../../lib/arrays.ts';
import { accept, ById, command, edit, notFound, refuse } from '../handler.ts';
import { Count } from '../quantities.ts';
import { Id } from '../text.ts';
import {
  type ConnectedPrinter,
  editConnection,
  isConnected,
  printerAt,
  STALE_REPORT,
} from '../machines/connected.ts';
import type { Connection } from './connection-schema.ts';
import { PrinterFault, reportedText } from '../machines/schema.ts';
import { latchingFaults, type MachineStatus } from '../machines/status.ts';

const MAX_KNOWN_FAULTS = 32;

/**
 * A fault's key. A fault has one key while it lasts and another once it is past, because a printer may give
 * it as the reason for a failed run long after it is over.
 */
export const faultKey = ({ code, text, past }: Omit<PrinterFault, 'kind'>) =>
  `${past ? 'past' : 'standing'} ${code || text}`;
const bothKeys = ({ code, text }: PrinterFault) => [
  faultKey({ code, text }),
  faultKey({ code, text, past: true }),
];

const remember = (old: readonly string[], more: readonly string[]) =>
  distinct([...old, ...more]).slice(-MAX_KNOWN_FAULTS);

export const FaultSighting = z.object({
  printer: Id,
  fault: PrinterFault,
  /** The printer's id for the run that the fault ended, if any. */
  run: reportedText().nullable(),
  /**
   * `onset` is a fault that the previous report did not have. `history` is an entry in the printer's history, and
   * `baseline` such an entry from before the printer was first connected.
   */
  source: z.enum(['onset', 'report', 'history', 'baseline']),
});
export type FaultSighting = Readonly<z.output<typeof FaultSighting>>;

/**
 * Whether `printer.fault` would record anything. A fault that has held the printer before counts only if it
 * has begun again.
 */
export function isNews(printer: ConnectedPrinter, { fault, run, source }: FaultSighting): boolean {
  const { faultRuns, knownFaults } = printer.connection;
  if (run !== null && !faultRuns.includes(run)) return true;
  if (source === 'onset' && printer.fault === null) return true;
  return isReported(source) && !knownFaults.includes(faultKey(fault));
}

const isReported = (source: FaultSighting['source']) => source === 'onset' || source === 'report';

/** The known faults that the printer has stopped reporting, and that would be new if they came back. */
export function endedFaults(
  { knownFaults }: Connection,
  report: Pick<MachineStatus, 'state' | 'faults'> & Readonly<{ outcome: string | null }>,
): string[] {
  if (report.state === 'offline' || knownFaults.length === 0) return [];
  const reported = latchingFaults(report).flatMap((fault) =>
    fault.past ? faultKey(fault) : bothKeys(fault),
  );
  const explainsRun = (key: string) => report.outcome === 'failed' && key.startsWith('past ');
  return knownFaults.filter((key) => !reported.includes(key) && !explainsRun(key));
}

/**
 * Holds a printer for a fault. Any workstation may report one, so the command does not check which one owns
 * the printer. A held printer keeps its first fault, except that a temperature fault replaces a firmware
 * fault, since a history may only say "the firmware stopped".
 */
export const latchFault = command({ permission: null }, FaultSighting, (draft, sighting) => {
  const { printer: id, run, source } = sighting;
  const printer = draft.get('printers', id);
  if (!isConnected(printer) || !isNews(printer, sighting)) return accept(id);
  const { knownFaults, faultRuns } = printer.connection;
  const { kind, code, text } = sighting.fault;
  const keys = isReported(source) ? bothKeys(sighting.fault) : [];
  editConnection(draft, id, {
    knownFaults: remember(knownFaults, keys),
    faultRuns: remember(faultRuns, run === null ? [] : [run]),
  });
  const explainsFirmwareFault = printer.fault?.kind === 'firmware' && kind === 'temperature';
  if ((printer.fault !== null && !explainsFirmwareFault) || source === 'baseline') return accept(id);
  draft.event = { action: 'printer.fault', printer: id, note: text || code };
  return edit(draft, 'printers', id, { fault: { kind, code, text } });
});

export const forgetFaults = command(
  { permission: null },
  z.object({ printer: Id, generation: Count, keys: z.array(z.string()).max(MAX_KNOWN_FAULTS).readonly() }),
  (draft, { printer: id, generation, keys }) => {
    const known = printerAt(draft, id, generation)?.connection.knownFaults;
    if (known === undefined) return STALE_REPORT;
    editConnection(draft, id, { knownFaults: known.filter((key) => !keys.includes(key)) });
    return accept(id);
  },
);

export const releasePrinter = command(
  {
    permission: 'prints.control',
    summary:
      'Release a printer that a fault holds. Nothing starts while the printer still reports the fault.',
    sets: ['printers.fault'],
  },
  ById.extend({
    fault: PrinterFault.optional().meta({
      description: 'Refused if another fault holds the printer by now.',
    }),
    after: Id.nullish().meta({ description: 'Refused unless this is still `connection.lastPrint`.' }),
  }),
  (draft, { id, after, fault: seen }) => {
    const { fault, connection } = draft.get('printers', id) ?? {};
    if (fault === undefined) return notFound('printers', id);
    if (fault === null) return accept(id);
    const isOther = seen !== undefined && (seen.code !== fault.code || seen.text !== fault.text);
    if (isOther || (after !== undefined && after !== (connection?.lastPrint ?? null)))
      return refuse({ code: 'changedSince', params: { kind: 'printer', id } });
    draft.event = { action: 'printer.release', printer: id, note: fault.text || fault.code };
    return edit(draft, 'printers', id, { fault: null });
  },
);
