import type { OldShop } from './old-shop.ts';

/** Nobody was asked what an ejection clears. A printer that has been clearing its plate goes on until a person answers. */
export function assumeClearedPlates(shop: OldShop): void {
  shop.change('printers', (printer) =>
    printer['selfClearing'] ? { ...printer, clears: 'assumed' } : printer,
  );
}
