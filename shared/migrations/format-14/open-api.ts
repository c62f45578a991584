/** A new shop's `/api/v1` needs a token, but a shop that never saved a setting had it open. */
import defaults from '../defaults/13.json' with { type: 'json' };
import type { OldShop } from '../old-shop.ts';
import type { Context } from '../types.ts';

/** An export is left alone, because importing one never opens `/api/v1`. */
export function keepOpenApi(shop: OldShop, { isExport }: Context): void {
  const settings = shop.rows('settings');
  if (settings.length === 0 && !isExport) settings.push({ ...defaults.stored.settings, id: 'shop' });
}
