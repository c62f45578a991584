/** A shop whose printers are all in mid-print, with statuses that a test sets by hand. */
import { NO_CONNECTION_STATUS, OFFLINE_REPORT, type PrinterStatus } from '#shared/contract/printer-status.ts';
import { connect, reportsOf } from '#shared/domain/testing/connected.ts';
import { printer, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';

export const printingStatus = (id: string, fields: Partial<PrinterStatus> = {}): PrinterStatus => ({
  ...OFFLINE_REPORT,
  ...NO_CONNECTION_STATUS,
  printer: id,
  owner: 'a',
  updatedAt: 0,
  stale: false,
  state: 'printing',
  file: 'own.gcode',
  camera: true,
  filamentUsedMm: 100,
  temperatures: [{ heater: 'nozzle', actual: 214, target: 215 }],
  ...fields,
});

/** Printer `P1` runs print `P-0001`, and so on. */
export function printingShop(count = 1) {
  const ids = Array.from({ length: count }, (_, n) => `P${n + 1}`);
  const shop = new ShopFixture();
  for (const id of ids) shop.do(printer(id), connect(id)).do(reportsOf(shop, id).run(true));
  return { shop, ids, statuses: new Map(ids.map((id) => [id, printingStatus(id)])) };
}
