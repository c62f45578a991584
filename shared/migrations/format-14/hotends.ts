import type { Fields, OldShop } from '../old-shop.ts';

/** Early builds did not note which of an H2C's hotends prints each filament, so the library reads such plates again. */
export function markHotendsUnread(shop: OldShop): void {
  shop.change('files', (file) => {
    if (file['format'] !== '3mf' || !/\b(H2C|O1C2?)\b/i.test(String(file['printerModel']))) return file;
    const plates = (file['plates'] as Fields[]).map((plate) => {
      const isRead = (plate['filaments'] as Fields[]).every(({ side, hotend }) => side === 'left' || hotend);
      return isRead ? plate : { ...plate, hotendsUnread: true };
    });
    return { ...file, plates };
  });
}
