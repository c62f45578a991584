import type { Shop } from '#shared/domain/model.ts';
import type { Channel } from '#shared/domain/notifications/schema.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';

/** The channels that may send. After a restore none may, and their events wait for an admin's review. */
export const activeChannels = (shop: Shop): Channel[] =>
  settingsOf(shop).accessHeld ? [] : [...shop.channels.values()].filter(({ settings }) => settings.enabled);
