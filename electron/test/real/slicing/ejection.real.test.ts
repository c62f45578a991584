/** Full plates from PrusaSlicer on a real Klipper, judged by where Klipper says that its objects and its head were. */
import { expect, it } from 'vitest';
import { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import { binaryStlOf, box } from '../../../files/models/testing/models.ts';
import { openPrinterShop, SPOOL_MG, Written } from '../../support/printer-shop.ts';
import { startKlipperPrinter } from '../moonraker/moonraker.ts';
import { managePrograms } from '../program.ts';
import { lacksSlicer, provenFile, PRUSA_SLICER } from './prusa-slicer.ts';

/** Klipper prints in real time, so the bed, the head and the parts are small. */
const PUSHER_MM = 14;
const TOP_MM = 0.65;
const SNIPPET = [
  'G1 Y30 F12000\nG1 Z0.3',
  // `M114` tells the console where the head is. The lanes leave out the right of the bed.
  ...[7, 21, 35].map((x) => `G1 X${x}\nM114\nG1 Y0\nM114\nG1 Y30`),
].join('\n');

/** One fast wall and nothing else. */
const HOLLOW = {
  perimeters: 1,
  'top-solid-layers': 0,
  'bottom-solid-layers': 0,
  'fill-density': '0%',
  'solid-infill-below-area': 0,
  'external-perimeter-speed': 100,
  'small-perimeter-speed': 100,
  'retract-length': 0,
  'slowdown-below-layer-time': 0,
};

const Prints = z.object({ items: z.array(RECORDS.prints) });
type Objects = { status: { exclude_object: { objects: { center: [number, number] }[] } } };
type Console = { gcode_store: { message: string }[] };

const programs = managePrograms();

it.skipIf(lacksSlicer)(
  'prints three full plates in a row, and pushes every object off',
  { timeout: 300_000 },
  async () => {
    const klipper = await startKlipperPrinter(programs, await programs.folder());
    const { url, secret } = await klipper.open();
    const shop = await openPrinterShop({ workstations: 1, flags: () => ['--slicer', PRUSA_SLICER] });
    const { send, execute } = shop;
    const id = await shop.connect('moonraker', url, secret);
    await shop.expectStatus(id, { state: 'idle' });
    const clearing = { selfClearing: true, ejectSnippet: SNIPPET, pusherWidthMm: PUSHER_MM };
    await execute({
      type: 'printer.edit',
      id,
      model: 'Box',
      widthMm: 60,
      depthMm: 30,
      autoDispatch: true,
      ...clearing,
    });
    const filament = { product: { material: 'PLA', colour: 'Red' } };
    const spool = await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
    await execute({ type: 'spool.move', id: spool, printer: id });
    await execute({ type: 'printer.clear', id });
    const upload = async (name: string, content: Buffer) =>
      Written.parse(await send('POST', `/files?name=${name}`, content)).id;
    const proven = await provenFile('Box', { 'bed-shape': '0x0,60x0,60x30,0x30', ...HOLLOW });
    await send('POST', '/profiles', { fileId: await upload('proven.gcode', proven), review: false });
    const fileId = await upload('strip.stl', binaryStlOf(box(14, 3, TOP_MM)));
    await execute({
      type: 'order.create',
      customer: 'Ada',
      lines: [{ fileId, quantity: 100, material: 'PLA' }],
    });

    const cleared = async () =>
      Prints.parse(await send('GET', '/prints')).items.filter(({ attempt }) => attempt?.ejection?.cleared);
    const progress = async () =>
      (await cleared()).length >= 3 || JSON.stringify(await send('GET', '/attention'));
    await expect.poll(progress, { timeout: 240_000, interval: 250 }).toBe(true);

    // Every plate comes from one file, so the fourth has the same objects.
    const objects = async () =>
      (await klipper.api<Objects>('GET', '/printer/objects/query?exclude_object')).status.exclude_object
        .objects;
    await klipper.reach('print_stats', /printing/);
    const prints = await cleared();
    await expect.poll(objects).toHaveLength(prints[0]?.parts ?? 0);
    expect(new Set(prints.map((print) => print.fileId)).size).toBe(1);
    expect(prints[0]?.parts).toBeGreaterThanOrEqual(4);

    const { gcode_store } = await klipper.api<Console>('GET', '/server/gcode_store');
    const stops = gcode_store.flatMap(({ message }) => {
      const [, x, y, z] = /^X:(\S+) Y:(\S+) Z:(\S+)/.exec(message) ?? [];
      return x === undefined ? [] : { x: Number(x), y: Number(y), z: Number(z) };
    });
    for (const {
      center: [x, y],
    } of await objects()) {
      const lane = stops.filter((stop) => Math.abs(stop.x - x) <= PUSHER_MM / 2 && stop.z < TOP_MM);
      expect(lane.filter((stop) => stop.y > y).length).toBeGreaterThanOrEqual(3);
      expect(lane.filter((stop) => stop.y === 0).length).toBeGreaterThanOrEqual(3);
    }
  },
);
