/** A workstation may now have several slicers. The only one so far was PrusaSlicer. */
import type { OldShop } from '../old-shop.ts';

export function listSlicers(shop: OldShop): void {
  shop.change('slicers', ({ id, version }) => ({
    id,
    programs: [{ name: 'PrusaSlicer', version, build: '' }],
    tests: [],
  }));
}
