/** Corrects a spool change that was recorded late. */
import { accept, ById, command, notFound, refuse } from '../handler.ts';
import { currentActivity, journalOf, putRow, runIn } from '../journal/rows.ts';
import type { MoveRow, Row } from '../journal/schema.ts';
import { isTakenBack } from '../journal/statement.ts';
import { bookUsage } from '../prints/booking.ts';
import type { Figure } from '../prints/usage-schema.ts';
import { Id } from '../text.ts';

const isMove = (row: Row): row is MoveRow => row.kind === 'load' || row.kind === 'unload';

export const backdateLoad = command(
  {
    permission: 'filament.manage',
    summary:
      'Record that a spool has been in its slot since an earlier print. That print and the later ones move to this spool.',
  },
  ById.extend({ since: Id.meta({ description: 'The first print that the spool fed.' }) }),
  (draft, { id, since }) => {
    if (draft.get('spools', id) === undefined) return notFound('spools', id);
    const first = draft.getLiveOrArchived('prints', since);
    if (first === undefined) return notFound('prints', since);
    if (first.outcome === 'running') return refuse({ code: 'notEnded', params: { print: since } });
    const { rows } = journalOf(draft, first.printer);
    const run = runIn(rows, since);
    // A run that was recorded late may have begun before loads and unloads that come earlier in the journal.
    const isLater = (row: Row) => isMove(row) && row.position > (run?.from ?? 0) && row.at > first.startedAt;
    // New rows get whole positions, so a step of 0.25 goes just before a row without reaching the one before it.
    const start = Math.min(run?.start ?? Infinity, (rows.find(isLater)?.position ?? Infinity) - 0.25);
    const moves = rows.filter(isMove).filter(({ position }) => position > start);
    const isLastingLoad = (row: Row) => row.kind === 'load' && !isTakenBack(rows, row);
    const loads = moves.filter(({ kind, spool }) => kind === 'load' && spool === id);
    const load = loads.find(isLastingLoad) ?? loads[0];
    const earlierMoves = moves.slice(0, load && moves.indexOf(load));
    const inSlot = earlierMoves.filter(({ slot }) => slot === load?.slot);
    if (run === undefined || load === undefined || inSlot.some(isLastingLoad))
      return refuse({ code: 'notNextLoad', params: { spool: id, print: since } });

    const isMoved = ({ slot, spool }: Figure) =>
      slot === null ? inSlot.some((row) => row.spool === spool) : slot === load.slot;
    for (const row of rows.slice(rows.indexOf(run))) {
      const hasBegun =
        row.kind === 'run' && !row.isRunning && (row === run || (row.start ?? 0) < load.position);
      const print = hasBegun ? draft.getLiveOrArchived('prints', row.id) : undefined;
      if (print === undefined) continue;
      const figures = print.usage.map((figure) =>
        isMoved(figure) ? { ...figure, spool: id, spoolChosen: true } : figure,
      );
      bookUsage(draft, print, print, figures);
    }
    for (const row of rows)
      if (row.kind === 'gap' && row.position > start && row.position < load.position)
        putRow(draft, { ...row, printer: null, spool: id });
    const place = { position: start - 0.25, at: first.startedAt };
    const activity = currentActivity(draft);
    for (const row of [...earlierMoves.filter((move) => inSlot.includes(move) || move.spool === id), load])
      putRow(draft, { ...row, ...place, activity, recorded: { position: row.position, at: row.at } });
    return accept(id);
  },
);
