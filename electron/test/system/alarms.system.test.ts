/** Alarms from real workstation processes that have lost their majority. */
import { expect, it, onTestFinished } from 'vitest';
import { EVENT_TYPES } from '#shared/domain/notifications/schema.ts';
import { gcode } from '../../files/library/testing/gcode.ts';
import { startReceiver } from '../../notifications/testing/receiver.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { openPrinterShop, PATIENT } from '../support/printer-shop.ts';

const PLATE = Buffer.concat([
  Buffer.from('; filament used [g] = 3\n; filament_type = PLA\nG1 E1000\nG92 E0\n'),
  gcode('lid'),
]);

it('sends a thermal runaway from the last workstation, and not again when the others return', async () => {
  const [{ shop, send, execute, expectStatus, expectRecord, ownerOf, printFile }, target] = await Promise.all(
    [openPrinterShop(), startReceiver()],
  );
  const destination = { kind: 'ntfy', url: `${target.url}/shop` };
  await send('PUT', '/channels/phones', { name: 'Phones', events: EVENT_TYPES, photos: true, destination });
  const add = async (name: string) => {
    const simulated = await startSimulatedPrinter('moonraker', { printMs: 600_000 });
    onTestFinished(() => simulated.close());
    const id = await execute({ type: 'printer.create', name, maker: 'Test', model: 'Box' });
    await send('PUT', `/printers/${id}/connection`, {
      kind: 'moonraker',
      url: simulated.url,
      secret: simulated.secret,
    });
    await expectStatus(id, { state: 'idle' });
    return { id, printer: simulated.printer };
  };
  const voron = await add('Voron');
  const ender = await add('Ender');
  const count = (pattern: RegExp) =>
    target.requests.filter(({ json }) => 'message' in json && pattern.test(String(json.message))).length +
    // A message with a photo is in the address. One of low priority only adds the photo.
    target.requests.filter(
      ({ path = '' }) =>
        /priority=[34]/.test(path) && pattern.test(new URLSearchParams(path).get('message') ?? ''),
    ).length;
  const expectOne = (pattern: RegExp) => expect.poll(() => count(pattern), PATIENT).toBe(1);
  await printFile(voron.id, PLATE);
  voron.printer.pause();
  await expectOne(/^Voron: Paused/);
  voron.printer.resume();

  const owner = await ownerOf(voron.id);
  const [survivor, other] = shop.numbers.filter((number) => number !== owner) as [number, number];
  await Promise.all([shop.kill(owner), shop.kill(other)]);
  await shop.restart(survivor);
  voron.printer.halt();
  await expectOne(/^Voron: Temperature fault\nThermal runaway/);
  ender.printer.halt();
  await expectOne(/^Ender: Temperature fault/);
  await expectOne(/is read-only/);

  await shop.startAll();
  await expectRecord(`/printers/${voron.id}`, { state: 'plate', fault: { kind: 'temperature' } });
  await expectRecord('/channels', { items: [{ backlog: 0, error: null }] });
  expect([/Voron.*runaway/s, /Ender/, /Paused/, /read-only/].map(count)).toEqual([1, 1, 1, 1]);
});
