import type { Words } from '../../shared/words/words.ts';
import type { Stock } from './filaments.ts';

/** Returns, for example, `40 spools, 21.40 kg left, 6 running low`. */
export function stockWords({ t, number, roughly }: Words, { spools, remainingMg, little }: Stock): string {
  if (spools === 0) return t('filament.stock.none');
  const all = { count: spools, spools: number(spools), left: roughly(remainingMg) };
  return little === 0
    ? t('filament.stock.all', all)
    : t('filament.stock.little', { ...all, little: number(little) });
}
