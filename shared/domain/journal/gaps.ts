/** Records the times in which a printer may have printed without a record. See docs/development/filament.md. */
import { z } from 'zod';
import { DAY_MS, MINUTE_MS, SECOND_MS } from '../../lib/time.ts';
import { accept, command } from '../handler.ts';
import { printerAt, STALE_REPORT } from '../machines/connected.ts';
import { Count } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { isRunning, journalOf, ledgerOf, nextPosition, putRow } from './rows.ts';
import type { Row } from './schema.ts';

/** A shorter time is taken to hide no print. */
export const MIN_GAP_MS = 10 * MINUTE_MS;
const MAX_GAP_MS = 365 * DAY_MS;

/** `from` and `to` are epoch ms. */
export const enterGap = command(
  { permission: null },
  z.object({ printer: Id, generation: Count, from: z.number(), to: z.number() }),
  (draft, { printer: id, generation, from, to }) => {
    const printer = printerAt(draft, id, generation);
    if (printer === undefined) return STALE_REPORT;
    draft.event = 'unlogged';
    const lead = nextPosition(draft) - Math.round(draft.at);
    const start = lead + Math.max(from, printer.createdAt, draft.at - MAX_GAP_MS);
    const at = Math.round(Math.min(to, draft.at));
    const end = { position: lead + at, at };
    const { rows } = journalOf(draft, id);
    putGap(draft, rows, start, { ...end, printer: id, spool: null });

    const loaded = printer.loaded.map((spool) => ({ spool, position: Infinity, at }));
    for (const stay of [...rows.filter(({ kind }) => kind === 'unload'), ...loaded]) {
      const ledger = ledgerOf(draft, stay.spool);
      if (ledger === undefined) continue;
      const place = stay.position > end.position ? end : { position: stay.position - 0.25, at: stay.at };
      const isFreshStart = (row: Row) =>
        row.kind === 'weigh'
          ? !row.isVoid && row.position < place.position
          : row.kind === 'load' && row.position < stay.position;
      const since = Math.max(start, ledger.rows.findLast(isFreshStart)?.position ?? start);
      putGap(draft, ledger.rows, since, { ...place, printer: null, spool: ledger.id });
    }
    return accept(id);
  },
);

/** Adds the part of a gap that `rows` lack, from the position `start` on. It extends a gap that directly precedes it. */
function putGap(
  draft: Draft,
  rows: readonly Row[],
  start: number,
  place: Pick<Row, 'position' | 'at' | 'printer' | 'spool'>,
): void {
  const ms = place.position - Math.max(start, rows.findLast(({ kind }) => kind === 'gap')?.position ?? start);
  if (ms < MIN_GAP_MS) return;
  const last = rows.findLast((row) => !isRunning(row) && row.position <= place.position);
  const { id, seconds } = last?.kind === 'gap' ? last : { id: String(place.position), seconds: 0 };
  putRow(draft, { ...place, kind: 'gap', id, seconds: seconds + Math.round(ms / SECOND_MS) });
}
