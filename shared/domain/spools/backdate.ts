/** Corrects a spool change that was recorded late. */
import { accept, ById, command, notFound, refuse } from '../handler.ts';
import { currentActivity, isRowOf, journalOf, putRow } from '../journal/rows.ts';
import type { MoveRow, Row } from '../journal/schema.ts';
import type { Print } from '../model.ts';
import { book } from '../prints/booking.ts';
import type { Figure } from '../prints/usage-schema.ts';
import type { Draft } from '../state/draft.ts';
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
    const start = rows.find((row) => isRowOf(row, since));
    const isAfterStart = ({ position, at }: Row) => position > (start?.position ?? 0) || at > first.startedAt;
    const moves = rows.filter(isMove).filter(isAfterStart);
    const load = moves.find(({ kind, spool }) => kind === 'load' && spool === id);
    const before = moves.slice(0, load && moves.indexOf(load));
    const inSlot = before.filter(({ slot }) => slot === load?.slot);
    if (start === undefined || load === undefined || inSlot.some(({ kind }) => kind === 'load'))
      return refuse({ code: 'notNextLoad', params: { spool: id, print: since } });

    const isMoved = ({ slot, spool }: Figure) =>
      slot === null ? inSlot.some((row) => row.spool === spool) : slot === load.slot;
    for (const print of printsUpTo(draft, rows.slice(rows.indexOf(start)), load)) {
      const figures = print.usage.map((one) =>
        isMoved(one) ? { ...one, spool: id, spoolChosen: true } : one,
      );
      book(draft, print, print, figures);
    }
    const place = { position: start.position - 0.5, at: first.startedAt };
    const activity = currentActivity(draft);
    for (const row of [...before.filter((one) => inSlot.includes(one) || one.spool === id), load])
      putRow(draft, { ...row, ...place, activity, recorded: { position: row.position, at: row.at } });
    return accept(id);
  },
);

/** The prints among `rows` that began before a load. */
function printsUpTo(draft: Draft, rows: readonly Row[], load: Row): Print[] {
  const runs = rows.filter(({ kind }) => kind === 'run');
  const next = runs.find(({ position }) => position > load.position);
  return runs.flatMap((row) => {
    const print = draft.getLiveOrArchived('prints', row.id);
    const isEarlier = row.position < load.position || (row === next && (print?.startedAt ?? 0) < load.at);
    return print && isEarlier ? print : [];
  });
}
