/** Each way to fail, as the real driver of each protocol sees it. */
import { Readable } from 'node:stream';
import { zipSync } from 'fflate';
import { describe, expect, it, onTestFinished } from 'vitest';
import { DRIVER_KINDS, type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { DRIVERS } from '../../../printers/drivers/drivers.ts';
import {
  eventually,
  openDriver,
  problemOf,
  testUpload,
} from '../../../printers/drivers/testing/open-driver.ts';
import { performAction } from '../../../printers/simulator/actions.ts';
import { newSpool, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import {
  type SimulationOptions,
  startSimulatedPrinter,
} from '../../../printers/simulator/simulated-printers.ts';

const GCODE = Buffer.from(`M83\n${'G1 X100 Y100 E1\n'.repeat(100)}`);
const PRINT_MS = 600_000;

const fault = (kind: string) => ({ faults: [{ kind }] });

type Behaviour = Readonly<{
  runout: object;
  /** Null if the printer stops answering instead. */
  runaway: object | null;
  swappedSpool?: object;
  resumesOnlyAtPanel?: true;
  /** The nozzle is a setting that is read when the firmware starts. */
  nozzleNeedsRestart?: true;
  hidesNozzle?: true;
}>;

const BEHAVIOURS: Record<DriverKind, Behaviour> = {
  moonraker: {
    runout: fault('runout'),
    runaway: { state: 'error', ...fault('temperature') },
    nozzleNeedsRestart: true,
  },
  octoprint: { runout: { faults: [] }, runaway: { state: 'error', ...fault('temperature') } },
  'elegoo-sdcp': {
    runout: { faults: [] },
    runaway: { state: 'error', outcome: 'failed', ...fault('firmware') },
    hidesNozzle: true,
  },
  'elegoo-mqtt': {
    runout: fault('runout'),
    runaway: { state: 'error', outcome: 'failed', ...fault('temperature') },
    hidesNozzle: true,
  },
  prusalink: {
    runout: fault('attention'),
    runaway: null,
    resumesOnlyAtPanel: true,
  },
  creality: {
    runout: fault('runout'),
    runaway: { state: 'error', ...fault('temperature') },
    hidesNozzle: true,
  },
  bambu: {
    runout: fault('runout'),
    runaway: { outcome: 'failed', ...fault('temperature') },
    swappedSpool: { trays: [{ material: 'ABS', colourHex: '#ff0000' }] },
  },
  flashforge: { runout: fault('runout'), runaway: { outcome: 'failed', ...fault('temperature') } },
};

async function connected(kind: DriverKind, options: SimulationOptions = {}) {
  const { printer = new SimulatedPrinter({ printMs: PRINT_MS }) } = options;
  if (printer.slots.length === 0) printer.slots = [newSpool('PLA', '#ffffff')];
  const running = await startSimulatedPrinter(kind, { ...options, printer, tickMs: 0 });
  onTestFinished(() => running.close());
  const open = () => openDriver(DRIVERS.get(kind)!.connect, running);
  const session = await open();
  const perform = (line: string) => performAction(printer, line.split(' '));

  async function print(plates = [GCODE], trays = [{ tool: 0, slot: 1 }]) {
    const isText = MANIFESTS[kind].traits.formats.includes('gcode');
    const archive = zipSync(
      Object.fromEntries(plates.map((gcode, n) => [`Metadata/plate_${n + 1}.gcode`, gcode])),
    );
    const [format, content] = isText ? (['gcode', GCODE] as const) : (['3mf', Buffer.from(archive)] as const);
    const name = `part.${format}`;
    const read = () => Promise.resolve(Readable.from([content]));
    await session.driver.upload(testUpload(name, { format, sizeBytes: content.length, open: read }));
    const isMapped = session.reports.at(-1)?.toolMapping === 'mapped';
    await session.driver.start({ name, plateIndex: plates.length, trays: isMapped ? trays : [] });
    await eventually(() => printer.active).not.toBeNull();
    printer.advance(PRINT_MS / 4);
    await session.reported({ state: 'printing' });
  }
  return { ...session, printer, open, perform, print };
}

describe.each(DRIVER_KINDS)('%s', (kind) => {
  const { runout, runaway, swappedSpool, resumesOnlyAtPanel, nozzleNeedsRestart } = BEHAVIOURS[kind];

  it('pauses when a spool runs out, and finishes with the next', async () => {
    const { printer, driver, reported, perform, print } = await connected(kind);
    printer.slots[0]!.remainingMm = 40;
    await print();
    printer.advance(PRINT_MS);
    await reported({ state: 'paused', ...runout });
    if (resumesOnlyAtPanel) expect(driver.controls.resume).toBeUndefined();
    else await problemOf(driver.controls.resume!());
    printer.advance(PRINT_MS);
    expect(printer.run).toMatchObject({ state: 'paused', filamentUsedMm: 40 });

    perform('load');
    if (resumesOnlyAtPanel) perform('panel-resume');
    else await driver.controls.resume!();
    await reported({ state: 'printing', faults: [] });
    printer.advance(PRINT_MS);
    await reported({ outcome: 'done' });
    expect(printer.run?.usage.map(({ mm }) => Math.round(mm))).toEqual([40, 60]);
  });

  it('shows a thermal runaway until a restart', async () => {
    const { reported, losses, open, perform, print } = await connected(kind);
    await print();
    perform('thermal-runaway');
    await (runaway ? reported(runaway) : eventually(() => losses.length).toBe(1));
    perform('restart');
    await (await open()).reported({ state: 'idle', faults: [] });
  });

  it('is unreachable during a power cut, and then has forgotten its print', async () => {
    const { losses, open, perform, print } = await connected(kind);
    await print();
    perform('power-cut');
    await eventually(() => losses.length).toBe(1);
    await expect(open()).rejects.toMatchObject({ code: 'unreachable' });
    perform('power-on');
    await (await open()).reported({ state: 'idle', outcome: null });
  });

  it('shows a print from the panel, and a swapped spool if it can', async () => {
    const { reported, perform } = await connected(kind);
    perform('swap-spool 1 ABS ff0000');
    perform('panel-print');
    await reported({ state: 'printing', file: 'from-the-panel.gcode', ...swappedSpool });
    perform('panel-cancel');
    await reported({ state: 'idle' });
  });

  it.skipIf(BEHAVIOURS[kind].hidesNozzle)('shows a changed nozzle', async () => {
    const { reports, open, perform } = await connected(kind);
    perform('nozzle 0.6');
    if (nozzleNeedsRestart) perform('restart');
    const latest = nozzleNeedsRestart ? (await open()).reports : reports;
    await eventually(() => latest.at(-1)).toMatchObject({ nozzles: [{ diameterUm: 600 }] });
  });
});

it('prints the plate that a Bambu Lab driver names, through the tray and nozzle that it maps', async () => {
  const printer = new SimulatedPrinter({ printMs: PRINT_MS });
  printer.slots = [newSpool('PLA', '#ffffff'), null, null, null, newSpool('PETG', '#ff0000')];
  printer.nozzles = [{ diameterUm: 400 }, { diameterUm: 600 }];
  const { print, reported } = await connected('bambu', { printer, model: 'H2D' });
  const second = Buffer.from('M83\n; CHANGE_LAYER\nT0\nG1 E7\n; CHANGE_LAYER\nT1\nG1 E9\n');
  const trays = [5, 1].map((slot, tool) => ({ tool, slot }));
  await print([GCODE, second], trays);
  await reported({ layers: 2 });
  printer.finish();
  expect(printer.run?.usage).toMatchObject([
    { slot: 5, nozzleUm: 400, mm: expect.closeTo(7) as number },
    { slot: 1, nozzleUm: 600, mm: expect.closeTo(9) as number },
  ]);
});
