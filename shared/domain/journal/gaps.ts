/** Records the times in which a printer may have printed without a record. See docs/development/filament.md. */
import { z } from 'zod';
import { DAY_MS, SECOND_MS } from '../../lib/time.ts';
import { accept, command } from '../handler.ts';
import { printerAt, STALE_REPORT } from '../machines/connected.ts';
import { Count } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { journalOf, lastRow, ledgerOf, newRow, putRow, spoolsBetween } from './rows.ts';
import type { Row } from './schema.ts';

const MAX_GAP_MS = 365 * DAY_MS;

/**
 * Records a gap for a printer, and for every spool that has been in it since it was last read. `from` and
 * `to` are epoch ms, and are only for display.
 */
export const enterGap = command(
  { permission: null },
  z.object({ printer: Id, generation: Count, from: z.number(), to: z.number() }),
  (draft, { printer: id, generation, from, to }) => {
    const printer = printerAt(draft, id, generation);
    if (printer === undefined) return STALE_REPORT;
    draft.event = 'unlogged';
    const { rows, readUpTo } = journalOf(draft, id);
    const lastGapAt = rows.findLast(({ kind }) => kind === 'gap')?.at ?? 0;
    const at = Math.round(Math.min(to, draft.at));
    const ms = at - Math.max(from, lastGapAt, printer.createdAt, draft.at - MAX_GAP_MS);
    const gap = { at, from: readUpTo, seconds: Math.max(0, Math.round(ms / SECOND_MS)) };
    putGap(draft, rows, { ...newRow(draft, id, null), kind: 'gap', ...gap });
    for (const spool of spoolsBetween(draft, id, readUpTo))
      putGap(draft, ledgerOf(draft, spool)?.rows, { ...newRow(draft, null, spool), kind: 'gap', ...gap });
    return accept(id);
  },
);

/** Adds a gap to `rows`, or extends one that directly precedes it. */
function putGap(draft: Draft, rows: readonly Row[] | undefined, gap: Extract<Row, { kind: 'gap' }>): void {
  const last = lastRow(rows);
  if (last?.kind !== 'gap') return putRow(draft, gap);
  const from = Math.min(last.from, gap.from);
  putRow(draft, { ...gap, id: last.id, from, seconds: last.seconds + gap.seconds });
}
