/** Real workstation processes, and a simulated printer on a simulated plug. */
import { expect, it, onTestFinished } from 'vitest';
import { RECORDS } from '#shared/contract/v2.ts';
import { gcode } from '../../files/library/testing/gcode.ts';
import { servePlug } from '../../printers/power/testing/plug-servers.ts';
import { SimulatedRelay } from '../../printers/power/testing/simulated-plug.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { openPrinterShop, PATIENT } from '../support/printer-shop.ts';

const PASSWORD = 'plug-canary-7f3a';
const PLATE = Buffer.concat([
  Buffer.from('; filament used [g] = 3\n; filament_type = PLA\nG1 E1000\nG92 E0\n'),
  gcode('lid'),
]);

it('measures a print across a failover, and switches only its own plug while the printer is idle', async () => {
  const { shop, send, connect, expectStatus, expectRecord, ownerOf, printFile } = await openPrinterShop();
  const simulated = await startSimulatedPrinter('prusalink', { printMs: 600_000 });
  const relay = new SimulatedRelay(simulated.printer);
  const plug = { mac: 'A8032AB12345', relays: [new SimulatedRelay(), relay] };
  const server = await servePlug('shelly2', plug, PASSWORD);
  onTestFinished(() => {
    server.close();
    return simulated.close();
  });
  const id = await connect('prusalink', simulated.url, simulated.secret);
  const path = `/printers/${id}`;
  const setPower = (on: boolean) => send('POST', `${path}/set-power`, { on });
  const input = { kind: 'shelly', url: server.url, password: PASSWORD };
  await expectStatus(id, { state: 'idle' });
  await expect(send('PUT', `${path}/plug`, input)).rejects.toThrow('noRelay');
  expect(JSON.stringify(await send('PUT', `${path}/plug`, { ...input, channel: 2 }))).not.toContain(PASSWORD);
  await expectStatus(id, { plug: { on: true, watts: 10 } });

  const { expectEnding } = await printFile(id, PLATE);
  const { print } = RECORDS.printers.parse(await send('GET', path));
  await expectRecord(path, { connection: { plug: { meter: { print, usedWh: 0 } } } });
  await expect(setPower(false)).rejects.toThrow('printing');
  await shop.kill(await ownerOf(id));
  await expectStatus(id, { state: 'printing', stale: false, plug: { watts: 360 } });
  relay.counterWh += 1;
  simulated.printer.finish();
  await expectEnding('done');
  await expectRecord(`/prints/${print}`, { energyWh: 1 });

  simulated.printer.advance(60_000);
  plug.mac = 'A8032A000000';
  await expect(setPower(false)).rejects.toThrow('plugChanged');
  expect(JSON.stringify(await send('GET', '/attention'))).toContain('plugChanged');
  plug.mac = 'A8032AB12345';
  await expect.poll(() => setPower(false), PATIENT).toBe('');
  await expectStatus(id, { state: 'offline', plug: { on: false } });
  expect(JSON.stringify(await send('GET', '/attention'))).not.toMatch(/"kind":"(offline|unreachable|plug)"/);
  await setPower(true);
  await expectStatus(id, { state: 'idle', plug: { on: true } });
  await expectRecord(path, { connection: { plug: { shutdown: null } } });
  expect(plug.relays.map(({ switches }) => switches)).toEqual([[], [false, true]]);
});
