/** After a restore, asks an admin to review the shop's people, tokens and channels. */
import type { Shop } from '../domain/model.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { itemBase, type AttentionItem, SHOP } from './item.ts';

export const accessItems = (shop: Shop): AttentionItem[] =>
  settingsOf(shop).accessHeld ? [{ ...itemBase('accessHeld', 'task', SHOP), action: 'reviewAccess' }] : [];
