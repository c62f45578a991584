import { describe, expect, it, onTestFinished } from 'vitest';
import { newSpool, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { storeUpload } from '../../../printers/simulator/server.ts';
import { servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import { openDriver } from '../../../printers/drivers/testing/open-driver.ts';
import { filamentsOf } from '../../../printers/drivers/moonraker/files.ts';
import { FileMetadata } from '../../../printers/drivers/moonraker/messages.ts';
import { connectMoonraker } from '../../../printers/drivers/moonraker/moonraker.ts';
import { serveMoonraker } from '../../../printers/drivers/moonraker/simulator/moonraker.ts';

const PNG = Buffer.from('89504e470d0a1a0a', 'hex');
const picture = (size: number, content: Buffer) =>
  `; thumbnail begin ${size}x${size} 1\n; ${content.toString('base64')}\n; thumbnail end\n`;
const part = (name: string) => `EXCLUDE_OBJECT_START NAME=${name}\nG1 E100\nEXCLUDE_OBJECT_END\n`;
const GCODE = Buffer.from(
  `${picture(32, Buffer.from('small'))}${picture(300, PNG)}M83\n${(part('a') + part('b')).repeat(5)}; filament_type = PETG\n`,
);
const FILE = 'orders/a b.gcode';

async function serve(printer = new SimulatedPrinter({}, Date.now()), changer?: string) {
  const running = await servePrinter(serveMoonraker, { printer, changer, tickMs: 0 });
  onTestFinished(() => running.close());
  storeUpload(printer, FILE, GCODE);
  const connect = () => openDriver(connectMoonraker, running, { pollMs: 3_600_000 });
  return { ...running, connect, ...(await connect()) };
}

it('reports the flow and the skipped objects beside a counter that ignores both', async () => {
  const { printer, reported } = await serve();
  printer.start(FILE);
  printer.skipObject('B');
  printer.setFlow(1.1);
  printer.finish();
  const filePosition = { byte: GCODE.length, sizeBytes: GCODE.length };
  await reported({ outcome: 'done', filamentUsedMm: 1000, flow: 1.1, skipped: ['B'], filePosition });
  expect(printer.run?.filamentUsedMm).toBe(550);
});

describe('a print during which Moonraker stops', () => {
  async function stopped() {
    const session = await serve();
    session.printer.start(FILE);
    session.printer.advance(12_000);
    await session.close();
    return session.printer;
  }

  it('has no counter if it ends meanwhile, but an outcome in the history', async () => {
    const printer = await stopped();
    printer.advance(48_000);
    printer.advance(3_600_000);
    const { driver, reports } = await serve(printer);
    const run = { runId: '000001', outcome: 'done', filamentUsedMm: null };
    expect(reports[0]).toMatchObject({ ...run, elapsedSeconds: 60 });
    const endedAgoMs: unknown = expect.closeTo(3_600_000, -4);
    expect(await driver.listRuns?.(5)).toMatchObject([{ ...run, durationSeconds: 60, endedAgoMs }]);
    printer.start(FILE);
    await driver.status();
    expect(await driver.listRuns?.(5)).toMatchObject([
      { ...run, outcome: 'interrupted', durationSeconds: null },
    ]);
  });

  it('is not in the history while it goes on, and is counted in full', async () => {
    const printer = await stopped();
    const { driver, reported } = await serve(printer);
    expect(await driver.listRuns?.(5)).toEqual([]);
    printer.finish();
    await reported({ outcome: 'done', filamentUsedMm: 1000 });
    expect(await driver.listRuns?.(5)).toMatchObject([{ outcome: 'done', filamentUsedMm: 1000 }]);
  });
});

it('reads only as many pages of a long history as it needs', async () => {
  const printer = new SimulatedPrinter({}, Date.now());
  printer.store('a.gcode');
  for (let count = 0; count < 3000; count++) if (printer.start('a.gcode') === 'started') printer.finish();
  const paths: string[] = [];
  const { driver } = await openDriver(connectMoonraker, await serve(printer), {
    pollMs: 3_600_000,
    onTraffic: (traffic) => 'request' in traffic && paths.push(traffic.request.path),
  });
  const runs = (await driver.listRuns?.(120)) ?? [];
  expect(runs.map(({ runId }) => Number.parseInt(runId ?? '', 16))).toEqual(
    Array.from({ length: 120 }, (_, index) => 3000 - index),
  );
  expect(paths.filter((path) => path.includes('start='))).toHaveLength(3);
});

it.each([
  ['is years behind', 1e12, 0, 5000],
  ['was set after starting in 1970', 0, 1.8e12, null],
  ['was set back', 1.8e12, -3_600_000, null],
])('dates a print by a clock that %s', async (_, now, jump, endedAgoMs) => {
  const { driver, printer } = await serve(new SimulatedPrinter({}, now));
  printer.start(FILE);
  printer.advance(60_000);
  printer.now += 4500 + jump;
  expect(await driver.listRuns?.(1)).toMatchObject([
    { endedAgoMs: endedAgoMs && (expect.closeTo(endedAgoMs, -3.1) as number), durationSeconds: 60 },
  ]);
});

it.each(['happy-hare', 'afc', 'snapmaker-u1', 'qidi-box'])(
  'follows %s to another spool, and keeps its map at the end',
  async (changer) => {
    const printer = new SimulatedPrinter();
    printer.slots = [
      newSpool('PLA', '#ffffff', { remainingMm: 200 }),
      null,
      null,
      newSpool('PLA', '#ffffff'),
    ];
    printer.usesBackups = true;
    const { driver, connect } = await serve(printer, changer);
    async function feeding() {
      const { toolSlots, trays } = await driver.status();
      return [toolSlots[0], trays.find((tray) => tray.feeding)?.slot];
    }
    printer.start(FILE);
    printer.advance(6000);
    expect(await feeding()).toEqual([1, 1]);
    printer.advance(24_000);
    expect(await feeding()).toEqual([4, 4]);
    printer.finish();
    expect(await feeding()).toEqual([4, 4]);
    expect((await connect()).reports[0]?.toolSlots).toEqual([]);
  },
);

it('describes a file in a folder, with its largest picture', async () => {
  const info = await (await serve()).driver.describeFile?.(FILE);
  expect(info).toMatchObject({
    estimateSeconds: 60,
    filaments: [{ tool: 0, material: 'PETG', weightMg: 2980, lengthMm: 1000 }],
  });
  expect(await info?.thumbnail?.()).toEqual(PNG);
});

it.each<[string, object, unknown[][]]>([
  [
    'two of three tools',
    {
      filament_type: '["PLA", "ABS", "petg"]',
      filament_weights: [1.5, 0, 2],
      filament_colors: ['#FF0000', '#00FF00', '#0000FF'],
      extruder_colors: ['#123456'],
      filament_total: 900,
    },
    [
      [0, 'PLA', '#ff0000', 1500, null],
      [2, 'PETG', '#0000ff', 2000, null],
    ],
  ],
  ['no density', { filament_weights: [0], filament_total: 900 }, [[0, null, null, null, 900]]],
  ['an unknown one of several tools', { filament_type: 'PLA;ABS', filament_total: 900 }, []],
  ['nonsense', { filament_weights: [1e12], filament_type: 7 }, [[0, null, null, null, null]]],
])('reads the metadata of %s', (_, result, expected) => {
  expect(filamentsOf(FileMetadata.parse({ result })).map(Object.values)).toEqual(expected);
});
