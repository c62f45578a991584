/** Records how far a printer's own history has been read. */
import { z } from 'zod';
import { distinct } from '../../lib/arrays.ts';
import { accept, ById, command, notFound } from '../handler.ts';
import { journalOf } from '../journal/rows.ts';
import { FileCount, MAX_COUNTED_FILES } from '../journal/schema.ts';
import { editConnection, printerAt, STALE_REPORT } from '../machines/connected.ts';
import type { Connection } from '../printers/connection-schema.ts';
import { reportedText } from '../machines/schema.ts';
import { Count } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { DAY_MS } from '../../lib/time.ts';

/**
 * The number of recent keys to keep. One is not enough: a printer may forget a run when its file is deleted or printed
 * again.
 */
export const HISTORY_KEYS = 5;

function editHistory(draft: Draft, printer: Id, fields: Partial<Connection['history']>): void {
  const history = draft.get('printers', printer)?.connection?.history;
  if (history) editConnection(draft, printer, { history: { ...history, ...fields } });
}

/** The most history entries that may be skipped for now while later ones are recorded. */
const MAX_SKIPPED = 20;

/**
 * Notes that an entry of the printer's history has been recorded. New entries are recorded oldest first, and
 * imported ones newest first. `skipped` has the keys of earlier entries that must wait, because they may
 * belong to an attempt that is still open.
 */
export function advanceHistory(
  draft: Draft,
  printer: Id,
  { key, endedAt, skipped }: Readonly<{ key: string; endedAt: number; skipped: readonly string[] }>,
  isImported: boolean,
): void {
  const old = draft.get('printers', printer)?.connection?.history;
  if (isImported) return editHistory(draft, printer, { importedKey: key });
  editHistory(draft, printer, {
    endedAt,
    keys: distinct([key, ...(old?.keys ?? [])]).slice(0, HISTORY_KEYS),
    skipped: distinct([...(old?.skipped ?? []), ...skipped])
      .filter((skippedKey) => skippedKey !== key)
      .slice(-MAX_SKIPPED),
  });
}

/** Notes the count of a file whose run has been recorded. */
export function countFile(draft: Draft, printer: Id, count: FileCount): void {
  const journal = journalOf(draft, printer);
  const others = journal.counts?.filter(({ file }) => file !== count.file);
  if (others) draft.put('journals', { ...journal, counts: [count, ...others].slice(0, MAX_COUNTED_FILES) });
}

/**
 * Records the owner's progress in reading a printer's history:
 * - `baseline` and `counts`: what the history held before the printer was connected.
 * - `importedSince`: an import has finished.
 * - `readUpTo`: every run that ended before this position of the journal has been recorded.
 */
export const markHistory = command(
  { permission: null },
  z.object({
    printer: Id,
    generation: Count,
    baseline: z.array(reportedText(2_000)).max(HISTORY_KEYS).optional(),
    counts: z.array(FileCount).max(MAX_COUNTED_FILES).optional(),
    importedSince: z.number().optional(),
    readUpTo: z.number().optional(),
  }),
  (draft, { printer, generation, baseline, counts, importedSince, readUpTo }) => {
    const connection = printerAt(draft, printer, generation)?.connection;
    if (connection === undefined) return STALE_REPORT;
    const { history } = connection;
    draft.event = 'unlogged';
    if (readUpTo !== undefined) draft.put('journals', { ...journalOf(draft, printer), readUpTo });
    if (counts) draft.put('journals', { ...journalOf(draft, printer), counts });
    if (baseline && history.keys === null) editHistory(draft, printer, { keys: baseline });
    if (history.importSince === importedSince) editHistory(draft, printer, { importSince: null });
    return accept(printer);
  },
);

export const importHistory = command(
  {
    permission: 'printers.manage',
    summary:
      'Add the prints that a printer remembers from before it was connected, up to 1,000. They change no spool.',
  },
  ById.extend({
    days: z.int('must be a whole number').min(1, 'must be at least 1').max(3_650, 'must be at most 3650'),
  }),
  (draft, { id, days }, { at }) => {
    if (draft.get('printers', id) === undefined) return notFound('printers', id);
    editHistory(draft, id, { importSince: at - days * DAY_MS });
    return accept(id);
  },
);
