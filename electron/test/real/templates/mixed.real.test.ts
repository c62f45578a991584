/** From twelve orders in a store to one plate, with the real OpenSCAD, PrusaSlicer, Moonraker and Klipper. */
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { WooStore } from '../../../stores/testing/woo-store.ts';
import { openPrinterShop, SPOOL_MG, Written } from '../../support/printer-shop.ts';
import { startKlipperPrinter } from '../moonraker/moonraker.ts';
import { managePrograms } from '../program.ts';
import { lacksSlicer, provenFile, PRUSA_SLICER } from '../slicing/prusa-slicer.ts';
import { lacksOpenScad, OPENSCAD } from './openscad.ts';
import { fetchAsOwner } from '../../support/owner.ts';

const NAMES = ['Ida', 'Zoë', 'Gus', 'Eli', 'Ava', 'Leo', 'Mia', 'Kai', 'Ivy', 'Noa', 'Uma', 'Rex'];
/** Klipper prints in real time, so the tags are small, thin and hollow. */
const source = `name = "Ada";
cube([4 + 4 * len(name), 6, 0.35]);
translate([1, 1, 0.3]) linear_extrude(0.35) text(name, size = 4, font = "Liberation Sans:style=Bold", $fn = 6);`;
const HOLLOW = { perimeters: 1, 'fill-density': '0%', 'top-solid-layers': 0, 'bottom-solid-layers': 0 };
const PATIENT = { timeout: 300_000, interval: 500 };
/** So dear that a tag costs many cents. */
const SPOOL_CENTS = 10_000_000;

const Objects = z.object({ runId: z.string().nullable(), objects: z.array(z.object({ id: z.string() })) });
const Cost = z.object({ cents: z.number() });
const programs = managePrograms();

describe.skipIf(lacksSlicer || lacksOpenScad)('twelve names from a store', { timeout: 600_000 }, () => {
  it('are one print, of which one is skipped and one cancelled', async () => {
    const store = await WooStore.start();
    const flags = () => ['--slicer', PRUSA_SLICER, '--openscad', OPENSCAD];
    const [klipper, farm] = await Promise.all([
      startKlipperPrinter(programs, await programs.folder()),
      openPrinterShop({ workstations: 1, env: () => store.env, flags }),
    ]);
    const { send, execute } = farm;
    const list = async <T>(path: string, item: z.ZodType<T>) =>
      z.object({ items: z.array(item) }).parse(await send('GET', path)).items;
    const printer = await klipper.open();
    const id = await farm.connect('moonraker', printer.url, printer.secret);
    await farm.expectStatus(id, { state: 'idle' });
    await execute({ type: 'printer.edit', id, autoDispatch: true });
    const filament = { product: { material: 'PLA', colour: 'Red' } };
    const amounts = { totalMg: SPOOL_MG, remainingMg: SPOOL_MG, priceCents: SPOOL_CENTS };
    await execute({
      type: 'spool.move',
      id: await execute({ type: 'spool.create', filament, ...amounts }),
      printer: id,
    });
    await execute({ type: 'printer.clear', id });
    const proven = Written.parse(await send('POST', '/files?name=a.gcode', await provenFile('Box', HOLLOW)));
    await send('POST', '/profiles', { fileId: proven.id, review: false });
    const part = await execute({ type: 'part.addTemplate', name: 'Name tag', source });
    await execute({
      type: 'product.create',
      sku: 'TAG',
      name: 'Name tag',
      checkPictures: false,
      parts: [{ part, quantity: 1, material: 'PLA' }],
      options: [{ name: 'Name', kind: 'text', parameter: 'name' }],
    });
    await send('POST', '/stores', store.connection);
    const placed = NAMES.map((Name) =>
      store.place([{ name: 'Name tag', sku: 'TAG', quantity: 1, texts: { Name } }]),
    );

    const isPrinting = async () =>
      (await list('/prints', RECORDS.prints))[0]?.attempt?.state === 'printing' ||
      JSON.stringify(await send('GET', '/attention'));
    await expect.poll(isPrinting, PATIENT).toBe(true);
    const [print] = await list('/prints', RECORDS.prints);
    expect(print).toMatchObject({ parts: 12, members: { length: 12 } });
    const orders = await list('/orders', RECORDS.orders);
    const nameOn = (job?: string | null) =>
      orders.find(({ items }) => items[0]?.jobs.includes(job ?? ''))?.lines[0]?.values[0]?.value ?? '';
    const cancelled = nameOn(print?.job);
    const skipped = print?.members.findLast(({ job }) => job !== print.job);
    const { objects, runId } = Objects.parse(await send('GET', `/printers/${id}/objects`));
    const labels = objects
      .map((object) => object.id)
      .filter((label) => label.includes(skipped?.objects[0] ?? '?'));
    await send('POST', `/printers/${id}/skip-objects`, { objects: labels, runId });
    store.setStatus(placed[NAMES.indexOf(cancelled)] ?? 0, 'cancelled');
    const states = async () => (await list('/orders', RECORDS.orders)).map(({ state }) => state);
    await expect.poll(states, PATIENT).toContain('cancelled');
    await expect.poll(() => send('GET', `/prints/${print?.id}`), PATIENT).toMatchObject({ outcome: 'done' });
    await execute({ type: 'printer.edit', id, autoDispatch: false });
    await execute({ type: 'printer.clear', id, after: print?.id });

    const Line = z.object({ values: z.array(z.object({ value: z.string() })) });
    const { lines } = z.object({ lines: z.array(Line) }).parse(await send('GET', '/pick-list'));
    const ready = NAMES.filter((name) => name !== cancelled && name !== nameOn(skipped?.job));
    expect(lines.map(({ values }) => values[0]?.value).sort()).toEqual(ready.sort());
    expect(await printer.starts()).toHaveLength(1);
    expect(await send('GET', `/jobs/${skipped?.job}`)).toMatchObject({ status: 'Queued', partsPerPlate: 1 });
    const gcode = await (
      await fetchAsOwner(`${farm.shop.url(1)}/api/v2/files/${print?.fileId}/content`)
    ).text();
    expect(gcode).toContain(skipped?.objects[0]);
    expect(NAMES.filter((name) => gcode.includes(name))).toEqual([]);

    const { usedMg } = RECORDS.prints.parse(await send('GET', `/prints/${print?.id}`));
    const costs = await list('/orders', z.object({ cost: Cost }));
    // Each order's cost is rounded to a cent.
    const spentCents = (usedMg * SPOOL_CENTS) / SPOOL_MG;
    expect(spentCents).toBeGreaterThan(120);
    expect(Math.abs(sumBy(costs, ({ cost }) => cost.cents) - spentCents)).toBeLessThanOrEqual(6);
  });
});
