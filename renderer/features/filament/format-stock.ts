import type { Translator } from '#shared/i18n/translator.ts';
import type { Stock } from './selectors.ts';

/** Returns, for example, `40 spools, 21.4 kg left, 6 running low`. */
export function formatStock(
  { t, number, roundedWeight: roughly }: Translator,
  { spools, remainingMg, lowStock }: Stock,
): string {
  if (spools === 0) return t('filament.stock.none');
  const params = { count: spools, spools: number(spools), left: roughly(remainingMg) };
  return lowStock === 0
    ? t('filament.stock.all', params)
    : t('filament.stock.low', { ...params, little: number(lowStock) });
}
