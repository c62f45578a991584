import { implausibleWeight } from '#shared/domain/spools/plausible-weights.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Spool } from '#shared/domain/model.ts';

/** What to ask before a spool gets these weights. Null if they are plausible. */
export function weightQuestion(
  { t, grams }: Translator,
  totalMg: number,
  remainingMg = totalMg,
): string | null {
  const field = implausibleWeight({ totalMg, remainingMg });
  return field && t(`forms.spool.implausible.${field}`, { total: grams(totalMg), left: grams(remainingMg) });
}

type Reading = Readonly<{ note?: string; remainingMg?: number; grossMg?: number; emptyReelMg?: number }>;

/** What to ask before a weighing is saved. It is never about the initial weight, which a weighing does not change. */
export function weighingQuestion(
  translator: Translator,
  { totalMg }: Pick<Spool, 'totalMg'>,
  { remainingMg, grossMg, emptyReelMg }: Reading,
  knownReelMg: number | null,
): string | null {
  const reelMg = emptyReelMg ?? knownReelMg;
  const netMg = remainingMg ?? (grossMg === undefined || reelMg === null ? 0 : grossMg - reelMg);
  const isSlip = implausibleWeight({ totalMg, remainingMg: netMg }) === 'remainingMg';
  return isSlip ? weightQuestion(translator, totalMg, netMg) : null;
}
