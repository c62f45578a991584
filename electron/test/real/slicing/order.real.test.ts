/** From a model to counted parts, with the real PrusaSlicer, Moonraker and Klipper, through three built workstations. */
import { sumBy } from '#shared/lib/arrays.ts';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import { binaryStlOf, box } from '../../../files/models/testing/models.ts';
import { slicerScript } from '../../../files/slicing/testing/slicing-shop.ts';
import { WooStore } from '../../../stores/testing/woo-store.ts';
import { createTempDir } from '../../support/fixtures.ts';
import { openPrinterShop, SPOOL_MG, Written } from '../../support/printer-shop.ts';
import type { ShopOptions } from '../../support/shop-processes.ts';
import { until } from '../../support/until.ts';
import { startKlipperPrinter } from '../moonraker/moonraker.ts';
import { managePrograms } from '../program.ts';
import { lacksSlicer, provenFile, PRUSA_SLICER } from './prusa-slicer.ts';

/** Their beds hold two clips and one. */
const BEDS = { Box: '0x0,36x0,36x12,0x12', Cube: '0x0,18x0,18x12,0x12' };
const CLIP = binaryStlOf(box(14, 6, 0.65));
const NIGHT = { timeout: 200_000, interval: 250 };

const programs = managePrograms();
const klippers: Awaited<ReturnType<typeof startKlipperPrinter>>[] = [];

/** A shop with a self-clearing printer and a profile for each of `BEDS`, loaded with red PLA. */
async function openFarm(options: ShopOptions = {}) {
  const startedIn = join(await createTempDir(), 'started-in');
  // The first run waits, so that its workstation can be killed meanwhile.
  const slicer = await slicerScript(
    `[ -e ${startedIn} ] || { pwd > ${startedIn}; sleep 5; }; exec ${PRUSA_SLICER} "$@"`,
  );
  const farm = await openPrinterShop({ ...options, flags: () => ['--slicer', slicer] });
  const { shop, send, execute } = farm;
  const printers = await Promise.all(klippers.map((klipper) => klipper.open()));
  for (const [position, [model, bed]] of Object.entries(BEDS).entries()) {
    const { url = '', secret = '' } = printers[position] ?? {};
    const id = await farm.connect('moonraker', url, secret);
    await farm.expectStatus(id, { state: 'idle' });
    const ejectSnippet = 'G1 Z{max_layer_z + 1}\nG1 Y0';
    await execute({
      type: 'printer.edit',
      id,
      model,
      autoDispatch: true,
      selfClearing: true,
      clears: 'plate',
      ejectSnippet,
    });
    const filament = { product: { material: 'PLA', colour: 'Red' } };
    const spool = await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
    await execute({ type: 'spool.move', id: spool, printer: id });
    await execute({ type: 'printer.clear', id });
    const proven = Written.parse(
      await send('POST', '/files?name=proven.gcode', await provenFile(model, { 'bed-shape': bed })),
    );
    await send('POST', '/profiles', { fileId: proven.id, review: false });
  }
  const fileId = Written.parse(await send('POST', '/files?name=clip.stl', CLIP)).id;

  /** Resolves with the number of the workstation that has started to slice. */
  const slicingWorkstation = () =>
    until(
      'a slicer starts',
      () => {
        const folder = existsSync(startedIn) ? readFileSync(startedIn, 'utf8') : '';
        return shop.numbers.find((number) => folder.startsWith(shop.directory(number)));
      },
      NIGHT.timeout,
    );
  const list = async <T>(path: string, item: z.ZodType<T>) =>
    z.object({ items: z.array(item) }).parse(await send('GET', path)).items;
  const prints = () => list('/prints', RECORDS.prints);

  /** Waits for the only order, and checks the books against what the printers say that they started. */
  async function expectReady(quantity: number) {
    const progress = async () => {
      const [order] = await list('/orders', RECORDS.orders);
      return order?.state === 'ready' || JSON.stringify([order?.items, await send('GET', '/attention')]);
    };
    await expect.poll(progress, NIGHT).toBe(true);
    const starts = await Promise.all(printers.map((printer) => printer.starts()));
    expect(starts.map(({ length }) => length > 0)).toEqual([true, true]);
    await expect
      .poll(async () => (await prints()).map(({ outcome }) => outcome), NIGHT)
      .toEqual(starts.flat().map(() => 'done'));
    const part = (await list('/parts', RECORDS.parts)).find(({ model }) => model !== null);
    const plates = part?.plates.map((plate) => `${plate.slice?.profile}/${plate.quantity}`) ?? [];
    expect(new Set(plates).size).toBe(plates.length);
    const made = (await prints()).reduce((sum, { parts }) => sum + parts, 0);
    expect([sumBy(part?.lots ?? [], 'quantity'), made - quantity]).toEqual([
      made,
      part?.stock[0]?.quantity ?? 0,
    ]);
    expect(await list('/orders', RECORDS.orders)).toMatchObject([{ goodParts: quantity }]);
  }
  return { ...farm, fileId, slicingWorkstation, prints, expectReady };
}

// Klipper prints in real time.
describe.skipIf(lacksSlicer)('an order for a part that has only a model', { timeout: 600_000 }, () => {
  beforeAll(async () => {
    const temporary = await programs.folder();
    klippers.push(
      await startKlipperPrinter(programs, temporary),
      await startKlipperPrinter(programs, temporary),
    );
  });

  it('is sliced for two printer models, printed and counted, although the slicing workstation is killed', async () => {
    const { shop, execute, fileId, slicingWorkstation, expectReady } = await openFarm();
    await execute({
      type: 'order.create',
      customer: 'Ada',
      lines: [{ fileId, quantity: 7, material: 'PLA' }],
    });
    await shop.kill(await slicingWorkstation());
    await expectReady(7);
  });

  it('arrives from a store, and is ready in its colour with no person, although each workstation is killed once', async () => {
    const store = await WooStore.start();
    const farm = await openFarm({ env: () => store.env });
    const { shop, send, execute, fileId, prints } = farm;
    const parts = [{ fileId, quantity: 1, material: 'PLA' }];
    await execute({ type: 'product.create', sku: 'CLIP', name: 'Clip', colours: ['Black', 'Red'], parts });
    await send('POST', '/stores', store.connection);
    store.place([{ name: 'Clip', sku: 'CLIP', quantity: 14, attributes: { Colour: 'Red' } }]);

    const first = await farm.slicingWorkstation();
    const [second = 0, third = 0] = shop.numbers.filter((number) => number !== first);
    const count = async (outcome: string) =>
      (await prints()).filter((print) => print.outcome === outcome).length;
    /** Leaves the workstation off until the others have got on with the order. */
    async function killUntil(number: number, outcome: string) {
      const before = await count(outcome);
      await shop.kill(number);
      await expect
        .poll(
          async () => (await count(outcome)) > before || JSON.stringify(await send('GET', '/attention')),
          NIGHT,
        )
        .toBe(true);
      await shop.start(number);
      await shop.waitForLeader();
    }
    await killUntil(first, 'running');
    await killUntil(second, 'done');
    await killUntil(third, 'done');

    await farm.expectReady(14);
    const red = { madeOf: { material: 'PLA', colours: [{ colour: 'Red' }] }, substitute: false };
    for (const print of await prints()) expect(print).toMatchObject(red);
    expect(await send('GET', '/orders')).toMatchObject({
      items: [{ lines: [{ sku: 'CLIP', colour: 'Red' }] }],
    });
  });
});
