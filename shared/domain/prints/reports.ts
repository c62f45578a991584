/** What a printer's Spoolman reports say about the spools of a print. See docs/development/filament.md. */
import { distinct } from '../../lib/arrays.ts';
import type { Id } from '../text.ts';
import type { Print } from './schema.ts';
import type { BookedFigure, Figure } from './usage-schema.ts';

type MaybeBooked = Figure & Pick<BookedFigure, 'spoolChosen'>;

/**
 * If exactly one slot fed without a recorded spool, and the reports name exactly one spool that could be in it, that
 * spool is charged.
 */
export function withReportedSpool(
  { reportedSpools }: Print,
  figures: readonly MaybeBooked[],
): readonly Figure[] {
  const lacksSpool = ({ spool, usedMg, spoolChosen }: MaybeBooked) =>
    spool === null && usedMg > 0 && !spoolChosen;
  const [only, another] = reportedSpools.filter(({ mayFill }) => mayFill);
  const slots = distinct(figures.filter(lacksSpool).map(({ slot, tool }) => slot ?? -tool));
  if (only === undefined || another !== undefined || slots.length !== 1) return figures;
  return figures.map((figure) => (lacksSpool(figure) ? { ...figure, spool: only.spool } : figure));
}

/** The reported spools that an ended print was not charged to. There are none once a person has chosen its spools. */
export function disputedSpools({ usage, reportedSpools }: Print): Id[] {
  if (usage.some(({ spoolChosen }) => spoolChosen)) return [];
  return reportedSpools.flatMap(({ spool }) => (usage.some((figure) => figure.spool === spool) ? [] : spool));
}
