/** An ejection that waits for a bed temperature below the room's, and a cancellation that has no effect. */
import { expect, it } from 'vitest';
import { findTrouble } from '#shared/attention/trouble.ts';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import { fileId } from '#shared/domain/testing/files.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { createFakePrinters } from '../../test/support/fake-printers.ts';
import { UsageFixture } from '../testing/usage-fixture.ts';

/** Its layers take 100 s, and its file then waits for the bed to reach 30 °C. */
async function ejectingIn(roomCelsius: number) {
  const farm = new UsageFixture('moonraker', undefined, undefined, 'M104 S0\nM190 R30\nG1 Y0\n');
  farm.hasClock = false;
  farm.machine.machine.roomCelsius = roomCelsius;
  farm.shop.do({ type: 'printer.edit', id: 'P', selfClearing: true });
  farm.shop.do({ type: 'file.edit', id: fileId('part'), ejects: true });
  await farm.start();
  await farm.wait(130);
  return farm;
}

function alarmsAfter(minutes: number, { shop }: UsageFixture, controls: PrinterStatus['controls'] = []) {
  const printers = createFakePrinters();
  printers.set('P', { state: shop.printer('P').print === null ? 'idle' : 'printing', controls });
  const input = { shop, statuses: printers.statuses(), health: null, now: shop.now + minutes * MINUTE_MS };
  return findTrouble(input).map((item) =>
    item.kind === 'overrun' ? `${item.of}: ${item.action}` : item.kind,
  );
}

it('is no alarm in a cool room', async () => {
  expect(alarmsAfter(40, await ejectingIn(23))).toEqual([]);
});

it('is an alarm in a warm room, whose fix keeps the parts', async () => {
  const farm = await ejectingIn(35);
  expect([alarmsAfter(25, farm), alarmsAfter(35, farm)]).toEqual([[], ['ejection: cancel']]);
  farm.machine.cancel();
  await farm.wait(5);
  expect([alarmsAfter(40, farm), farm.summary.job]).toEqual([[], 'Done']);
});

it('is fixed by the emergency stop on Klipper, which takes no cancellation while it waits', async () => {
  const farm = await ejectingIn(35);
  const generation = farm.shop.printer('P').connection?.generation ?? 0;
  farm.shop.do({ type: 'printer.commands', printer: 'P', generation, commands: { G1: null } });
  expect(alarmsAfter(35, farm, ['emergency-stop'])).toEqual(['ejection: emergencyStop']);
  farm.machine.halt({ kind: 'firmware', code: '', text: 'Shutdown due to M112 command' });
  await farm.wait(5);
  expect(farm.summary.job).toBe('Done');
});

it('is an alarm a minute after a cancellation that has had no effect', async () => {
  const farm = await ejectingIn(35);
  const [{ id, job } = expect.unreachable()] = farm.prints;
  farm.shop.do({ type: 'job.stop', id: job ?? '', print: id });
  expect(alarmsAfter(0.5, farm)).toEqual([]);
  expect(alarmsAfter(1, farm)).toEqual(['cancellation: openPrinter']);
  expect(alarmsAfter(1, farm, ['emergency-stop'])).toEqual(['cancellation: emergencyStop']);
});
