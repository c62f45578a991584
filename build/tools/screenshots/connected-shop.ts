/** A shop whose simulated printers are each held in a different state. */
import {
  type RunningPrinter,
  type SimulationOptions,
  startSimulatedPrinter,
} from '#electron/printers/simulator/simulated-printers.ts';
import { cameraPicture } from '#electron/printers/simulator/camera.ts';
import { newSpool } from '#electron/printers/simulator/printer.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { connectPrinter, uploadSample, waitForPrinter } from '#renderer/test/support/connected-printers.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { SELF_CLEARING } from './scenes/ejection.ts';
import { type RunningShop, startShop } from './shop.ts';

const PRUSAS = [1, 2, 3, 4, 5, 6, 7, 8].map((n) => `MK4S-${n}`);
const PRODUCT = { maker: 'Prusament', material: 'PETG', colour: 'Orange', hex: '#ff6f1e' };
const AMS_COLOURS = ['#2a2a2e', '#1f8a8a', '#f4f4f0', null];

const RECORDS: readonly CommandInput[] = [
  { type: 'printer.create', id: 'A1-1', maker: 'Bambu Lab', model: 'A1' },
  ...PRUSAS.flatMap((id, n): CommandInput[] => [
    { type: 'printer.create', id, maker: 'Prusa', model: 'MK4S' },
    {
      type: 'spool.create',
      id: `S-000${n + 1}`,
      filament: { product: PRODUCT },
      totalMg: 1_000_000,
      remainingMg: 900_000 - n * 73_000,
      weightDoubts: n % 2 === 0 ? ['unwatched', 'estimated'] : [],
    },
    { type: 'spool.move', id: `S-000${n + 1}`, printer: id },
  ]),
];

/** @param setUp connects the printers, and adds their servers to the set so that they are stopped with the shop */
export async function startConnectedShop(names: readonly string[], setUp = seed): Promise<RunningShop> {
  const shop = await startShop(names, RECORDS);
  const servers = new Set<RunningPrinter>();
  const stop = async () => {
    await shop.stop();
    await Promise.all([...servers].map((server) => server.close()));
  };
  try {
    await setUp(shop.urls[0] ?? '', servers);
    return { ...shop, stop };
  } catch (cause) {
    await stop();
    throw cause;
  }
}

async function seed(url: string, servers: Set<RunningPrinter>): Promise<void> {
  const fileId = await uploadSample(url, 'corner-bracket.gcode');
  await seedAsOwner(
    url,
    PRUSAS.map((printer) => ({ type: 'job.create', fileId, printer })),
  );
  await seedAsOwner(url, SELF_CLEARING);
  const connect = async (id: string, kind: DriverKind, options: SimulationOptions = {}) => {
    const server = await startSimulatedPrinter(kind, { printMs: 220 * MINUTE_MS, tickMs: 1_000, ...options });
    servers.add(server);
    await connectPrinter(url, id, kind, server);
    return server;
  };
  const start = (n: number) => seedAsOwner(url, [{ type: 'job.start', id: `J-000${n}`, cleared: true }]);
  const print = async (n: number, minutes: number) => {
    const camera = () => cameraPicture(server.printer, PRODUCT.hex);
    const server: RunningPrinter = await connect(`MK4S-${n}`, 'moonraker', n <= 3 ? { camera } : {});
    await start(n);
    await waitForPrinter(url, `MK4S-${n}`, 'printing');
    server.printer.advance(minutes * MINUTE_MS);
    return server;
  };
  const [unplugged, rebooted] = await Promise.all([print(3, 60), print(4, 20)]);
  await Promise.all([
    print(1, 137),
    print(2, 90).then(({ printer }) => printer.pause()),
    connect('MK4S-5', 'prusalink', { capacityBytes: 0 }).then(() => start(5)),
    connect('MK4S-6', 'octoprint'),
    connect('MK4S-7', 'moonraker').then(({ printer }) => printer.halt()),
    start(8),
    connect('A1-1', 'bambu', { model: 'A1' }).then(({ printer }) => {
      AMS_COLOURS.forEach((hex, n) => printer.load(n + 1, hex === null ? null : newSpool('PLA', hex)));
      printer.store('lamp-shade.gcode.3mf');
      printer.start('lamp-shade.gcode.3mf');
      printer.advance(180 * MINUTE_MS);
    }),
  ]);
  rebooted.printer.reboot();
  servers.delete(unplugged);
  await unplugged.close();
  await waitForPrinter(url, 'MK4S-3', 'offline');
}
