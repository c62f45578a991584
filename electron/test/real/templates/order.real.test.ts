/** From a store's order to name tags, with the real OpenSCAD, PrusaSlicer, Moonraker and Klipper, through three workstations. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import { STL } from '../../../files/slicer/model-format.ts';
import { slicerScript } from '../../../files/slicing/testing/slicing-shop.ts';
import { WooStore } from '../../../stores/testing/woo-store.ts';
import { createTempDir } from '../../support/fixtures.ts';
import { fetchAsOwner } from '../../support/owner.ts';
import { openPrinterShop, SPOOL_MG, Written } from '../../support/printer-shop.ts';
import { until } from '../../support/until.ts';
import { startKlipperPrinter } from '../moonraker/moonraker.ts';
import { managePrograms } from '../program.ts';
import { lacksSlicer, provenFile, PRUSA_SLICER } from '../slicing/prusa-slicer.ts';
import { lacksOpenScad, NAME_TAG, OPENSCAD, renderAlone } from './openscad.ts';

/** Klipper prints in real time, so the tags are small, thin and hollow. */
const source = NAME_TAG.replace('text_size = 10', 'text_size = 4')
  .replace('base_height = 2', 'base_height = 0.35')
  .replace('text_height = 0.8', 'text_height = 0.3');
const HOLLOW = { perimeters: 1, 'fill-density': '0%', 'top-solid-layers': 0, 'bottom-solid-layers': 0 };
const LENGTHS = { Small: 40, Large: 50 };
const TAGS = [
  ['Ida', 'Small'],
  ['Zoë', 'Small'],
  ['Li "T"', 'Large'],
] as const;
const NIGHT = { timeout: 300_000, interval: 250 };

const programs = managePrograms();

describe.skipIf(lacksSlicer || lacksOpenScad)(
  "a store's order for three name tags",
  { timeout: 600_000 },
  () => {
    it('is rendered, sliced, printed and ready with no person, although the rendering workstation is killed', async () => {
      const startedIn = join(await createTempDir(), 'started-in');
      // The first model waits until its workstation has been killed.
      const openscad = await slicerScript(
        `case "$*" in *binstl*) [ -e ${startedIn} ] || { pwd > ${startedIn}; while kill -0 $PPID; do sleep 1; done; exit 1; };; esac\nexec ${OPENSCAD} "$@"`,
      );
      const store = await WooStore.start();
      const [klipper, farm] = await Promise.all([
        startKlipperPrinter(programs, await programs.folder()),
        openPrinterShop({
          env: () => store.env,
          flags: () => ['--slicer', PRUSA_SLICER, '--openscad', openscad],
        }),
      ]);
      const { shop, send, execute } = farm;
      const printer = await klipper.open();
      const id = await farm.connect('moonraker', printer.url, printer.secret);
      await farm.expectStatus(id, { state: 'idle' });
      const ejection = { selfClearing: true, clears: 'plate', ejectSnippet: 'G1 Z{max_layer_z + 1}\nG1 Y0' };
      await execute({ type: 'printer.edit', id, model: 'Box', autoDispatch: true, ...ejection });
      const filament = { product: { material: 'PLA', colour: 'Red' } };
      const spool = await execute({
        type: 'spool.create',
        filament,
        totalMg: SPOOL_MG,
        remainingMg: SPOOL_MG,
      });
      await execute({ type: 'spool.move', id: spool, printer: id });
      await execute({ type: 'printer.clear', id });
      const proven = await provenFile('Box', { ...HOLLOW, 'bed-shape': '0x0,60x0,60x30,0x30' });
      await send('POST', '/profiles', {
        fileId: Written.parse(await send('POST', '/files?name=a.gcode', proven)).id,
      });

      const part = await execute({ type: 'part.addTemplate', name: 'Name tag', source });
      const sizes = Object.entries(LENGTHS).map(([value, length]) => ({ value, argument: String(length) }));
      await execute({
        type: 'product.create',
        sku: 'TAG',
        name: 'Name tag',
        checkPictures: false,
        parts: [{ part, quantity: 1, material: 'PLA' }],
        options: [
          { name: 'Name', kind: 'text', parameter: 'name' },
          { name: 'Size', kind: 'parts', parameter: 'length', values: sizes },
        ],
      });
      await send('POST', '/stores', store.connection);
      store.place(
        TAGS.map(([Name, Size]) => ({
          name: 'Name tag',
          sku: 'TAG',
          quantity: 1,
          attributes: { Size },
          texts: { Name },
        })),
      );

      const renderer = () => {
        const folder = existsSync(startedIn) ? readFileSync(startedIn, 'utf8') : '';
        return shop.numbers.find((number) => folder.startsWith(shop.directory(number)));
      };
      await shop.kill(await until('OpenSCAD starts', renderer, NIGHT.timeout));

      const list = async <T>(path: string, item: z.ZodType<T>) =>
        z.object({ items: z.array(item) }).parse(await send('GET', path)).items;
      const progress = async () =>
        (await list('/orders', RECORDS.orders))[0]?.state === 'ready' ||
        JSON.stringify(await send('GET', '/attention'));
      await expect.poll(progress, NIGHT).toBe(true);
      expect(await printer.starts()).toHaveLength(3);
      expect(await list('/prints', RECORDS.prints)).toMatchObject(
        TAGS.map(() => ({ outcome: 'done', parts: 1 })),
      );

      const [order] = await list('/orders', RECORDS.orders);
      const shapes = new Set<string>();
      for (const [position, [name, size]] of TAGS.entries()) {
        const { model, stock } = RECORDS.parts.parse(
          await send('GET', `/parts/${order?.items[position]?.part}`),
        );
        const url = `${shop.url(farm.running()[0] ?? 1)}/api/v2/files/${model?.fileId}/content`;
        const shape = Buffer.from(await (await fetchAsOwner(url)).arrayBuffer()).subarray(STL.headerBytes);
        const values = [
          { parameter: 'name', value: name },
          { parameter: 'length', value: LENGTHS[size] },
        ];
        const expected = readFileSync((await renderAlone({ source, values })).path).subarray(STL.headerBytes);
        expect([shape.equals(expected), stock]).toEqual([true, []]);
        shapes.add(shape.toString('base64'));
      }
      expect(shapes.size).toBe(3);
      expect((await list('/parts', RECORDS.parts)).map(({ name }) => name).sort()).toEqual(['Name tag', 'a']);
      expect(await list('/files', RECORDS.files)).toMatchObject([{ name: 'a.gcode' }]);
    });
  },
);
