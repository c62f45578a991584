/** Prints that PrintRaft did not start: from a slicer, the printer's own web page or its panel. */
import { z } from 'zod';
import { newRecord } from '../fields.ts';
import { accept, command, edit } from '../handler.ts';
import type { Print } from '../model.ts';
import {
  type ConnectedPrinter,
  editConnection,
  occupyPlate,
  printerAt,
  STALE_REPORT,
} from '../printers/connected.ts';
import { reportedText } from '../printers/machine.ts';
import { Count } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { byId, Id } from '../text.ts';
import { RunKey } from './attempts.ts';
import { book, improve } from './booking.ts';
import { Reading } from './figures.ts';
import { printFields } from './schema.ts';

/** The number of prints without a job that stay in the live table, which every client holds. */
export const RECENT_OUTSIDE_PRINTS = 200;

const Run = z.object({
  printer: Id,
  generation: Count,
  run: RunKey,
  file: reportedText().nullable(),
  active: z.boolean(),
  /** Of a run that is over. Null if the printer does not tell. */
  outcome: z.enum(['done', 'cancelled', 'failed']).nullish(),
  fault: reportedText().optional(),
  reading: Reading.nullish(),
});
type Ending = Pick<z.output<typeof Run>, 'outcome' | 'fault' | 'reading'>;

/** Records the start or the end of a run that is no live attempt's. */
export const recordRun = command({ permission: null }, Run, (draft, body, { at, index }) => {
  const { printer: id, run, file, active } = body;
  const printer = printerAt(draft, id, body.generation);
  if (printer === undefined) return STALE_REPORT;
  const { external, lastRun } = printer.connection;
  editConnection(draft, id, { lastRun: run });
  // The last result was dismissed, and nothing has run.
  if (run === '' && external === null) return accept(id);
  // The first report only says what the printer did before it was connected.
  if (!active && lastRun === null) return accept(id);
  occupyPlate(draft, id, `run-${index}`);
  if (!active && external === null && run === lastRun) return accept(id);
  const isSame = external !== null && (file === null || (external.file ?? file) === file);
  if (!isSame) endExternal(draft, id, {}, at);
  if (run === '' && !isSame) return accept(id);
  const begun = isSame ? external : { startedAt: at, print: printFor(draft, printer, file, active, at) };
  editConnection(draft, id, { external: { ...begun, file: file ?? (isSame ? external.file : null) } });
  if (!active) endExternal(draft, id, body, at);
  if (!active || !isSame)
    draft.event = {
      action: active ? 'printer.runStart' : 'printer.runEnd',
      printer: id,
      note: file ?? external?.file ?? '',
    };
  return accept(id);
});

/** The print that a new run belongs to. It may be one that a person records by hand, or has already settled. */
function printFor(
  draft: Draft,
  printer: ConnectedPrinter,
  file: string | null,
  isActive: boolean,
  at: number,
): Id {
  const current = draft.get('prints', printer.print ?? '');
  if (current?.attempt === null) return current.id;
  const sent = [...draft.all('prints')].find(({ attempt }) => attempt?.fileName === file);
  // If the printer has reported the end of that print, then a run that is under way is a reprint.
  if (sent && (!isActive || sent.attempt?.reason !== null)) return sent.id;
  const id = draft.newId('prints');
  draft.put(
    'prints',
    newRecord(printFields, {
      id,
      job: null,
      printer: printer.id,
      spool: '',
      startedAt: at,
      outside: { file },
    }),
  );
  archiveOldPrints(draft);
  return id;
}

/** Ends the printer's run, if it has one. Without an ending, the last reading stands as a guess. */
export function endExternal(
  draft: Draft,
  printer: Id,
  { outcome, fault = '', reading }: Ending,
  at: number,
): void {
  const external = draft.get('printers', printer)?.connection?.external;
  const print = draft.get('prints', external?.print ?? '');
  if (external) editConnection(draft, printer, { external: null });
  if (!external || print === undefined) return;
  if (print.outside === null) {
    if (reading) recordReading(draft, print, reading);
    return;
  }
  const last = reading ?? print.reading;
  const guesses = (last?.usage ?? []).map((figure) => ({ ...figure, source: 'unknown' as const }));
  const ended: Print = {
    ...print,
    outside: { ...print.outside, file: external.file },
    outcome: outcome ?? 'unknown',
    failureReason: outcome === 'failed' ? fault : '',
    endedAt: Math.max(print.startedAt + 1, at),
    duration: reading?.duration ?? { seconds: last?.duration?.seconds ?? 0, source: 'unknown' },
    reading: last,
  };
  book(draft, print, ended, reading?.usage ?? guesses);
}

function archiveOldPrints(draft: Draft): void {
  const ended = [...draft.printsOf(null)].filter(({ outcome }) => outcome !== 'running');
  const oldestFirst = ended.sort((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0) || byId(a.id, b.id));
  for (const { id } of oldestFirst.slice(0, -RECENT_OUTSIDE_PRINTS)) draft.archive('prints', id);
}

function recordReading(draft: Draft, print: Print, reading: Reading): void {
  if (print.outcome === 'running') edit(draft, 'prints', print.id, { reading });
  else improve(draft, print, reading);
}

/** A checkpoint of a running print, or better figures for one that has ended. */
export const meterPrint = command(
  { permission: null },
  z.object({ print: Id, generation: Count, reading: Reading }),
  (draft, { generation, reading, ...body }) => {
    const print = draft.get('prints', body.print);
    if (print === undefined || printerAt(draft, print.printer, generation) === undefined) return STALE_REPORT;
    recordReading(draft, print, reading);
    return accept(print.id);
  },
);

/** An outside print's file has been copied into the library. */
export const linkFile = command(
  { permission: null },
  z.object({ print: Id, fileId: z.string(), plateIndex: Count.nullable() }),
  (draft, { print: id, fileId, plateIndex }) => {
    const plates = draft.get('files', fileId)?.plates ?? [];
    const plate = plates.length === 1 ? plates[0] : plates.find(({ index }) => index === plateIndex);
    draft.event = 'unlogged';
    if (plates.length > 0 && draft.get('prints', id)?.outside)
      edit(draft, 'prints', id, { fileId, plateIndex: plate?.index ?? null });
    return accept(id);
  },
);
