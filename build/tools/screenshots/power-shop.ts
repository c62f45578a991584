/** Printers on smart plugs: one switched off, one on, and one whose plug has gone. */
import { servePlug } from '#electron/printers/power/testing/plug-servers.ts';
import { SimulatedRelay } from '#electron/printers/power/testing/simulated-plug.ts';
import {
  type RunningPrinter,
  startSimulatedPrinter,
} from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { until } from '#electron/test/support/until.ts';
import { connectPrinter, waitForPrinter } from '#renderer/test/support/connected-printers.ts';

export async function setUpPower(url: string, servers: Set<RunningPrinter>): Promise<void> {
  const send = (method: string, path: string, body: object) =>
    until(`${method} ${path}`, async () => {
      const init = { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
      return (await fetchAsOwner(`${url}/api/v2/printers/${path}`, init)).ok;
    });
  const plugIn = async (n: number) => {
    const id = `MK4S-${n}`;
    const server = await startSimulatedPrinter('prusalink', { tickMs: 1_000 });
    const device = { mac: `A8032AB1234${n}`, relays: [new SimulatedRelay(server.printer)] };
    const plug = await servePlug('shelly2', device);
    servers.add({
      ...server,
      close: () => {
        plug.close();
        return server.close();
      },
    });
    await connectPrinter(url, id, 'prusalink', server);
    await waitForPrinter(url, id, 'idle');
    await seedAsOwner(url, [{ type: 'printer.clear', id }]);
    await send('PUT', `${id}/plug`, { kind: 'shelly', url: plug.url });
    return device;
  };
  const [, , replaced] = await Promise.all([plugIn(1), plugIn(2), plugIn(3)]);
  replaced.mac = 'A8032A000000';
  await send('POST', 'MK4S-1/set-power', { on: false });
  await waitForPrinter(url, 'MK4S-1', 'offline');
}
