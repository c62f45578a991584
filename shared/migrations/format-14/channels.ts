/** A new channel sends no photos until it is told to, but the existing ones always have. */
import type { Fields, OldShop } from '../old-shop.ts';

export function keepSendingPhotos(shop: OldShop): void {
  shop.change('channels', (channel) => ({
    ...channel,
    settings: { ...(channel['settings'] as Fields), photos: true },
  }));
}
