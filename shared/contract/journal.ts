/** A spool's ledger and a printer's journal as clients read them: the rows, joined with their prints. Pure. */
import { z } from 'zod';
import { type MoveRow, Row } from '../domain/journal/schema.ts';
import { isTakenBack, openingLedger, statementOf } from '../domain/journal/statement.ts';
import type { Print as PrintRecord, State } from '../domain/model.ts';
import { nameOfPrint } from '../domain/prints/names.ts';
import { usageQuestions } from '../domain/prints/questions.ts';
import type { Figure } from '../domain/prints/usage-schema.ts';
import { worstSource } from '../domain/prints/usage.ts';
import { originalActivity } from '../domain/undo/undo.ts';
import { sum } from '../lib/arrays.ts';
import { clamp } from '../lib/numbers.ts';
import { Print } from './v2.ts';

const JournalLine = z.object({
  row: Row.meta({
    id: 'JournalRow',
    description:
      "A `run` has its print's id and, in a spool's ledger, the `mg` that the print took. A `use` is a deduction by a Spoolman client. A `doubt` marks the spool's weight as uncertain. A `gap` ends at `at`. Undoing `activity` voids or restores a weighing, or reverses the backdating of a load.",
  }),
  print: Print.nullable().meta({ description: 'The print of a `run`.' }),
  weighing: z.object({ operator: z.string(), note: z.string() }).nullable().meta({
    description:
      'Who recorded a `weigh`, and their note. Either may be empty. Null if a Spoolman client did.',
  }),
  earlierPrints: z.array(Print.pick({ id: true, name: true, endedAt: true })).meta({
    description: 'The prints that `POST /api/v2/spools/:id/backdate` can date a `load` to, newest first.',
  }),
});
export type JournalLine = z.output<typeof JournalLine>;

export const PrinterJournal = z.object({
  lines: z.array(JournalLine).meta({ description: 'Oldest first. A running print is last.' }),
});
export type PrinterJournal = z.output<typeof PrinterJournal>;

const LedgerLine = JournalLine.extend({
  changeMg: z.int().meta({
    description:
      'The change in weight. For a `run`, use that an earlier weighing already includes is left out.',
  }),
  balanceMg: z
    .int()
    .meta({ description: 'The balance after this row. Negative if more was used than the spool held.' }),
});
export type LedgerLine = z.output<typeof LedgerLine>;

export const SpoolLedger = z.object({
  openingMg: z.int().meta({ description: 'The balance before the first line.' }),
  lines: z.array(LedgerLine).meta({ description: 'Oldest first.' }),
  unwatchedSeconds: z.int().meta({
    description:
      "How long the spool's printers were not watched since its last weighing. Prints may be missing.",
  }),
});
export type SpoolLedger = z.output<typeof SpoolLedger>;

/** A print's `source`. */
export const printSource = ({ outcome, usage }: PrintRecord) =>
  outcome === 'running' ? null : worstSource(usage);

/** Adds the fields that the API computes. */
export function presentPrint(shop: State, print: PrintRecord): z.output<typeof Print> {
  const job = print.job === null ? undefined : (shop.jobs.get(print.job) ?? shop.archive.jobs.get(print.job));
  const name = nameOfPrint(shop, print, job);
  return { ...print, name, source: printSource(print), questions: usageQuestions(print) };
}

/** Null if there is no such spool. */
export function readLedger(shop: State, id: string): SpoolLedger | null {
  const spool = shop.spools.get(id);
  if (spool === undefined) return null;
  const ledger = shop.ledgers.get(id) ?? openingLedger(spool);
  const { lines, weighing } = statementOf(ledger);
  const gaps = ledger.rows.map((row) => {
    if (row.kind !== 'gap' || row.position < (weighing?.position ?? -Infinity)) return 0;
    // The spool may have been weighed in the middle of the gap.
    return clamp(Math.round((row.at - (weighing?.at ?? -Infinity)) / 1_000), 0, row.seconds);
  });
  const join = createJoin(shop);
  return {
    openingMg: ledger.openingMg,
    lines: lines
      .filter(({ row }) => (row.kind !== 'run' && row.kind !== 'use') || row.mg !== 0 || row.doubt)
      .map((line) => ({ ...line, ...join(line.row) })),
    unwatchedSeconds: sum(gaps),
  };
}

/**
 * Null if there is no such printer.
 * @param limit how many of the newest lines to return. Older prints take longer to read from the archive.
 */
export function readJournal(shop: State, id: string, limit = Infinity): PrinterJournal | null {
  if (!shop.printers.has(id)) return null;
  const isStarting = (row: Row) =>
    ['uploading', 'starting'].includes(shop.prints.get(row.id)?.attempt?.state ?? '');
  const rows = shop.journals.get(id)?.rows.filter((row) => !isStarting(row)) ?? [];
  return { lines: rows.slice(-limit).map(createJoin(shop)) };
}

type FindPrint = (id: string) => JournalLine['print'];

/** Returns a function that joins a row with its prints, and reads each of them only once. */
function createJoin(shop: State): (row: Row) => JournalLine {
  const known = new Map<string, JournalLine['print']>();
  const find: FindPrint = (id) => {
    const print = known.has(id) ? undefined : (shop.prints.get(id) ?? shop.archive.prints.get(id));
    if (print) known.set(id, presentPrint(shop, print));
    return known.get(id) ?? null;
  };
  return (row) => ({
    row,
    print: row.kind === 'run' ? find(row.id) : null,
    weighing: row.kind === 'weigh' ? weighingOf(shop, row) : null,
    earlierPrints:
      row.kind === 'load' ? printsBefore(shop.journals.get(row.printer)?.rows ?? [], row, find) : [],
  });
}

function weighingOf({ archive }: State, row: Row): JournalLine['weighing'] {
  const latest = row.activity === undefined ? undefined : archive.activity.get(row.activity);
  if (latest === undefined) return null;
  const { action, operator, note } = originalActivity(latest, (id) => archive.activity.get(id));
  return { operator, note: action === 'spool.weigh' ? note : '' };
}

/** The prints that began before a load and after the previous one, and were charged for its slot. Newest first. */
function printsBefore(rows: readonly Row[], load: MoveRow, find: FindPrint): JournalLine['earlierPrints'] {
  const end = rows.findIndex(({ kind, id }) => kind === 'load' && id === load.id);
  if (end < 0) return [];
  const isPrevious = (row: Row) =>
    row.kind === 'load' && (row.slot === load.slot || row.spool === load.spool) && !isTakenBack(rows, row);
  const start = rows.slice(0, end).findLastIndex(isPrevious);
  const between = rows.slice(start + 1, end);
  const removed = between.flatMap((row) =>
    row.kind === 'unload' && row.slot === load.slot ? row.spool : [],
  );
  const isInSlot = ({ slot, spool }: Figure) =>
    slot === null ? removed.includes(spool) : slot === load.slot;
  // The load may have been recorded during the next print.
  const next = rows.slice(end).filter(({ kind }) => kind === 'run');
  return [...between, ...next.slice(0, 1)].reverse().flatMap((row) => {
    const print = row.kind === 'run' ? find(row.id) : null;
    if (!print?.usage.some(isInSlot)) return [];
    const { id, name, startedAt, endedAt } = print;
    const isBefore = row.position < load.position || startedAt < load.at;
    return isBefore && startedAt >= (rows[start]?.at ?? -Infinity) ? { id, name, endedAt } : [];
  });
}
