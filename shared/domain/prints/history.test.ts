import { expect, it } from 'vitest';
import { DAY_MS } from '../../lib/time.ts';
import { CONNECTED_SETUP } from '../testing/connected.ts';
import { ShopFixture } from '../testing/shop-fixture.ts';

it("asks for as many days of a printer's history as a person wants", () => {
  const shop = new ShopFixture().do(...CONNECTED_SETUP);
  const importSince = (printer: string) => shop.printers.get(printer)?.connection?.history.importSince;
  shop.do({ type: 'printer.importHistory', id: 'P1', days: 30 });
  expect(Math.round((shop.now - (importSince('P1') ?? 0)) / DAY_MS)).toBe(30);
  expect(importSince('P2')).toBeNull();
});
