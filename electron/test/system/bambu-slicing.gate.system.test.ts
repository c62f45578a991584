/** From choosing a Bambu Studio profile to prints on a simulated Bambu Lab printer. A stand-in does the slicing. */
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import { isPosix } from '#shared/testing/platform.ts';
import { binaryStlOf, box } from '../../files/models/testing/models.ts';
import { imitatedProfile, ORCA, STUDIO } from '../../files/slicing/testing/imitation.ts';
import { installStandIn } from '../../files/slicing/testing/stand-in.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { openPrinterShop, PATIENT, SPOOL_MG, Written } from '../support/printer-shop.ts';

it.runIf(isPosix)(
  'slices on the one computer with Bambu Studio, and prints once a person has approved',
  async () => {
    const [studio, orca] = await Promise.all([installStandIn(STUDIO), installStandIn(ORCA)]);
    const { shop, send, execute, connect, expectRecord, expectStatus } = await openPrinterShop({
      flags: (number) => [...(number === 3 ? ['--slicer', studio.path] : []), '--slicer', orca.path],
    });
    const simulated = await startSimulatedPrinter('bambu', { printMs: 600_000 });
    onTestFinished(() => simulated.close());
    const upload = async (name: string, bytes: Buffer) =>
      Written.parse(await send('POST', `/files?name=${name}`, bytes)).id;
    const expectWaiting = (...states: object[]) =>
      expect
        .poll(async () => {
          const Item = z.object({ kind: z.string(), state: z.unknown().optional() });
          const { items } = z.object({ items: z.array(Item) }).parse(await send('GET', '/attention'));
          return items.filter(({ kind }) => kind === 'toSlice').map(({ state }) => state);
        }, PATIENT)
        .toMatchObject(states);

    const fileId = await upload('ring.gcode.3mf', imitatedProfile(STUDIO).packaged);
    await send('POST', '/profiles', { fileId, review: false });
    await expectRecord('/profiles', { items: [{ fileId, test: { state: 'passed' } }] });

    await shop.kill(3);
    const models = [
      await upload('tag.stl', binaryStlOf(box(30, 12, 2))),
      await upload('clip.stl', binaryStlOf(box(14, 25, 2))),
    ];
    const { items } = z.object({ items: z.array(RECORDS.parts) }).parse(await send('GET', '/parts'));
    const parts = models.map((id) => items.find(({ model }) => model?.fileId === id)?.id);
    for (const part of parts)
      await execute({ type: 'order.create', customer: 'Emma', lines: [{ part, quantity: 2 }] });
    const noSlicer = { code: 'noSlicer', slicer: 'BambuStudio' };
    await expectWaiting(noSlicer, noSlicer);

    await shop.start(3);
    const printer = await connect('bambu', simulated.url, simulated.secret);
    await expectStatus(printer, { state: 'idle' });
    await execute({
      type: 'printer.edit',
      id: printer,
      maker: 'Bambu Lab',
      model: 'P1S',
      autoDispatch: true,
    });
    const filament = { product: { material: 'PLA', colour: 'Red' } };
    const spool = await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
    await execute({ type: 'spool.move', id: spool, printer });
    await execute({ type: 'printer.clear', id: printer });
    const unproven = { code: 'review', doubt: 'unproven' };
    await expectWaiting(unproven, unproven);
    expect(simulated.printer.starts).toEqual([]);

    // Both orders then share a plate.
    await execute({ type: 'part.approve', id: parts[0] });
    await expectRecord('/prints', {
      items: [{ parts: 4, members: [{}, {}], attempt: { state: 'printing' } }],
    });
    expect(simulated.printer.starts).toHaveLength(1);
  },
);
