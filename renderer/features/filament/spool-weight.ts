import type { Spool } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';

/** What is left on a spool: `412 g`, or `about 412 g` while it has doubts. */
export function formatWeightLeft(
  { t, roundedWeight }: Translator,
  { remainingMg, weightDoubts }: Spool,
): string {
  const weight = roundedWeight(remainingMg);
  return weightDoubts.length > 0 ? t('filament.about.weight', { weight }) : weight;
}

/** Why a spool's weight is only about right. Empty if it is sure. */
export const formatWeightDoubts = ({ t }: Translator, { weightDoubts }: Spool): string =>
  weightDoubts.map((doubt) => t(`filament.about.${doubt}`)).join(' ');
