import type { Fields, OldShop } from '../old-shop.ts';

/** Nobody was asked what an ejection clears. A printer that has been clearing its plate goes on until a person answers. */
export function assumeClearedPlates(shop: OldShop): void {
  shop.change('printers', (printer) =>
    printer['selfClearing'] ? { ...printer, clears: 'assumed' } : printer,
  );
  const plates = shop.rows('parts').flatMap((part) => part['plates'] as Fields[]);
  const sliced = new Set(plates.filter(({ slice }) => slice !== undefined).map(({ fileId }) => fileId));
  shop.change('files', (file) =>
    file['ejects'] && sliced.has(file['id']) ? { ...file, inheritsEjection: true } : file,
  );
}
