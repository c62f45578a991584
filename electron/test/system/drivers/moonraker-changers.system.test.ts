/** Runs the driver against each simulated changer, and checks which spool each tool would really use. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { newSpool, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import { openDriver, problemOf } from '../../../printers/drivers/testing/open-driver.ts';
import { connectMoonraker } from '../../../printers/drivers/moonraker/moonraker.ts';
import { serveMoonraker } from '../../../printers/drivers/moonraker/simulator/moonraker.ts';

/** Slot 2 is empty. There is no polling, so every report after the first must be pushed. */
async function connected(changer?: string, prepare?: (printer: SimulatedPrinter) => void) {
  const printer = new SimulatedPrinter();
  printer.slots = [newSpool('PLA', '#ffffff'), null, newSpool('PETG', '#ff0000'), newSpool('PLA', '#000000')];
  printer.store('a.gcode');
  prepare?.(printer);
  const running = await servePrinter(serveMoonraker, { printer, changer, tickMs: 0 });
  onTestFinished(() => running.close());
  const session = await openDriver(connectMoonraker, running, { pollMs: 3_600_000 });
  /** Takes the slot for each tool. */
  const start = (slots: Record<number, number>) =>
    session.driver.start({
      name: 'a.gcode',
      plateIndex: 1,
      trays: Object.entries(slots).map(([tool, slot]) => ({ tool: Number(tool), slot })),
    });
  const slotOf = (tool: number) => printer.toolMap[tool] ?? tool + 1;
  return { ...running, ...session, equipment: running.server.equipment, start, slotOf };
}

describe.each(['happy-hare', 'afc', 'snapmaker-u1', 'qidi-box', 'qidi-box-old'])('%s', (changer) => {
  it('reports its slots as they change', async () => {
    const { driver, printer, reports } = await connected(changer);
    const trays = () =>
      reports
        .at(-1)
        ?.trays.filter(({ external }) => !external)
        .map(({ loaded, material, colourHex }) => [loaded, material, colourHex]);
    expect(reports[0]).toMatchObject({ state: 'idle', toolMapping: 'mapped' });
    expect(driver.info).toMatchObject({ nozzleUm: 400, slots: reports[0]?.trays.length });
    expect(trays()).toEqual([
      [true, 'PLA', '#ffffff'],
      [false, null, null],
      [true, 'PETG', '#ff0000'],
      [true, 'PLA', '#000000'],
    ]);
    printer.feeding = 2;
    printer.load(2, newSpool('ABS', '#0000ff'));
    await expect.poll(() => trays()?.[1]).toEqual([true, 'ABS', '#0000ff']);
    const feeding = reports.at(-1)?.trays.filter((tray) => tray.feeding);
    expect(feeding).toMatchObject([{ slot: 2, nozzles: [changer === 'snapmaker-u1' ? 1 : 0] }]);
  });

  it('maps every tool before each start, whatever the last print left', async () => {
    const { printer, start, slotOf } = await connected(changer);
    await start({ 0: 3, 1: 4, 2: 1 });
    expect([0, 1, 2].map(slotOf)).toEqual([3, 4, 1]);
    printer.finish();
    await start({ 0: 1, 1: 4 });
    expect([0, 1].map(slotOf)).toEqual([1, 4]);
    expect(printer.history).toHaveLength(2);
  });

  it('sends nothing to a printer that is in use', async () => {
    const { printer, start, equipment, reported } = await connected(changer);
    printer.start('a.gcode');
    expect(await problemOf(start({ 0: 3 }))).toBe('busy');
    printer.pause();
    expect(await problemOf(start({ 0: 3 }))).toBe('busy');
    printer.cancel();
    printer.occupy('filament');
    await reported({ state: 'busy', busyWith: expect.objectContaining({ kind: 'filament' }) as never });
    expect(await problemOf(start({ 0: 3 }))).toBe('busy');
    expect([equipment.received, printer.starts.length]).toEqual([[], 1]);
  });

  it('does not start from an empty slot, an unknown slot or without a map', async () => {
    const { printer, start, equipment } = await connected(changer);
    for (const map of [{ 0: 1, 1: 2 }, { 0: 9 }, {}] as Record<number, number>[])
      expect(await problemOf(start(map))).toBe('trayMissing');
    expect([equipment.received, printer.starts]).toEqual([[], []]);
  });

  it('gives its reason for a pause', async () => {
    const { printer, driver } = await connected(changer);
    printer.start('a.gcode');
    printer.pause({ kind: 'filament', code: '', text: 'Filament is stuck' });
    expect((await driver.status()).faults).toMatchObject([{ kind: 'filament', text: 'Filament is stuck' }]);
    printer.resume();
    expect((await driver.status()).faults).toEqual([]);
  });
});

describe.each(['happy-hare', 'afc', 'qidi-box'])('the map of a person on %s', (changer) => {
  /** The person feeds T0 from slot 2, which is empty, and T1 from slot 1. Our print is still running. */
  async function replaced() {
    const session = await connected(changer, ({ toolMap }) => toolMap.push(2, 1));
    const trays = [4, 3].map((slot, tool) => ({ tool, slot }));
    const map = session.driver.mapReplacedBy!(trays)!;
    await session.start({ 0: 4, 1: 3 });
    const restore = () => session.driver.restoreMap!(map);
    return { ...session, restore, slots: () => [0, 1, 2, 3].map(session.slotOf) };
  }

  it('is put back after the print, and its empty slot stays empty', async () => {
    const { printer, driver, restore, slots } = await replaced();
    expect([await problemOf(restore()), slots().slice(0, 2)]).toEqual(['busy', [4, 3]]);
    printer.finish();
    await restore();
    expect(slots()).toEqual([2, 1, 3, 4]);
    expect((await driver.status()).trays[1]?.loaded).toBe(false);
  });

  it('is put back after the changer has gone on from another spool', async () => {
    const { printer, driver, restore, slots } = await replaced();
    printer.toolMap.splice(0, 4, 1, 3, 4, 2);
    await driver.status();
    printer.finish();
    await restore();
    expect(slots()).toEqual([2, 1, 3, 4]);
  });

  it('does not replace one that they have set since the print', async () => {
    const { printer, driver, restore, slots } = await replaced();
    printer.finish();
    await driver.status();
    printer.toolMap.splice(0, 4, 1, 2, 3, 4);
    await restore();
    expect(slots()).toEqual([1, 2, 3, 4]);
  });
});

it.each([
  ['happy-hare', 1],
  ['snapmaker-u1', 3],
])('has no map to put back on %s after a print from slot %i', async (changer, slot) => {
  const { driver } = await connected(changer);
  expect(driver.mapReplacedBy?.([{ tool: 0, slot }])).toBeUndefined();
});

describe.each(['happy-hare', 'afc'])('%s', (changer) => {
  it('prints from the bypass only while that is in use, and then from nothing else', async () => {
    const { printer, start, slotOf, driver, equipment } = await connected(changer);
    printer.load(5, newSpool('TPU', '#000000'));
    expect(await problemOf(start({ 0: 5 }))).toBe('trayMissing');
    printer.feeding = 5;
    expect((await driver.status()).trays[4]).toMatchObject({ external: true, loaded: true, feeding: true });
    await expect(start({ 0: 1 })).rejects.toThrow('refused: The bypass is in use');
    await start({ 0: 5 });
    expect([equipment.received, printer.starts.length, slotOf(0)]).toEqual([[], 1, 5]);
  });

  it('reports Spoolman ids', async () => {
    const spool = newSpool('PLA', '#ffffff', { tag: 'spoolman:12' });
    const { reports } = await connected(changer, (printer) => printer.load(1, spool));
    expect(reports[0]?.trays.slice(0, 3).map(({ tag }) => tag)).toEqual(['spoolman:12', null, null]);
  });
});

it.each([
  ['happy-hare', { 5: 1 }, 'TOOL must have maximum of 3'],
  ['afc', { 5: 1 }, 'T5 is mapped to nothing instead of lane1'],
  ['afc', { 0: 3, 1: 3 }, 'T0 and T1 cannot share lane3'],
])('does not start if %s cannot map %j', async (changer, map, detail) => {
  const { printer, start } = await connected(changer);
  await expect(start(map)).rejects.toMatchObject({ code: 'refused', detail });
  expect(printer.starts).toEqual([]);
});

it.each(['happy-hare', 'snapmaker-u1', 'qidi-box'])(
  'feeds two tools from one slot on %s',
  async (changer) => {
    const { start, slotOf } = await connected(changer);
    await start({ 0: 3, 1: 3 });
    expect([0, 1].map(slotOf)).toEqual([3, 3]);
  },
);

it.each(['happy-hare', 'qidi-box'])('has fixed tools while %s is disabled', async (changer) => {
  const { printer, start, driver, equipment } = await connected(changer);
  equipment.settings.enabled = false;
  expect(await problemOf(start({ 0: 3 }))).toBe('trayMissing');
  expect(await driver.status()).toMatchObject({ toolMapping: 'fixed', trays: [] });
  await start({});
  expect([equipment.received, printer.starts.length]).toEqual([[], 1]);
});

it('does not take an unknown gate for empty', async () => {
  const { start, slotOf, driver, equipment } = await connected('happy-hare');
  equipment.settings.described = false;
  expect((await driver.status()).trays[2]).toMatchObject({ loaded: null, material: null, colourHex: null });
  await start({ 0: 3 });
  expect(slotOf(0)).toBe(3);
});

it('tells a U1 which heads are used, and reads its tags', async () => {
  const spool = newSpool('PLA', '#ffffff', { tag: '04A1B2C3' });
  const { start, equipment, reports } = await connected('snapmaker-u1', (printer) => printer.load(1, spool));
  expect(reports[0]?.trays.map(({ tag }) => tag)).toEqual(['04A1B2C3', null, null, null]);
  await start({ 0: 3, 5: 1, 6: 3 });
  expect(equipment.received.at(-1)).toBe('SET_PRINT_USED_EXTRUDERS EXTRUDERS=0,2');
});

describe('without a changer', () => {
  it('reports no trays for one extruder', async () => {
    const { driver, reports } = await connected();
    expect(reports[0]).toMatchObject({ toolMapping: 'fixed', trays: [], nozzles: [{ diameterUm: 400 }] });
    expect(driver.info.slots).toBeNull();
  });

  it('reports each extruder, and reads them again after Klipper restarts', async () => {
    const { driver, printer, server, reports } = await connected(undefined, (printer) => {
      printer.nozzles = [{ diameterUm: 400 }, { diameterUm: 600 }];
      printer.feeding = 2;
    });
    expect(driver.info.slots).toBe(2);
    expect(reports[0]).toMatchObject({
      toolMapping: 'fixed',
      nozzles: [{ diameterUm: 400 }, { diameterUm: 600 }],
      temperatures: [{ heater: 'nozzle' }, { heater: 'nozzle' }, { heater: 'bed' }],
      trays: [
        { slot: 1, loaded: null, nozzles: [0], feeding: false },
        { slot: 2, loaded: null, nozzles: [1], feeding: true },
      ],
    });
    server.stopKlipper();
    printer.nozzles = [{ diameterUm: 800 }];
    server.startKlipper();
    await expect.poll(() => reports.at(-1)).toMatchObject({ nozzles: [{ diameterUm: 800 }], trays: [] });
  });
});

it.each(['happy-hare', 'afc'])(
  'tells %s what a slot holds, and sends no name that could be G-code',
  async (changer) => {
    const { driver, equipment } = await connected(changer);
    const setting = { slot: 3, material: 'ASA-CF', colourHex: '#00aa11', nozzleC: 260 };
    await expect(driver.setTray?.({ ...setting, material: 'PLA\nG28' })).rejects.toMatchObject({
      code: 'refused',
    });
    expect(equipment.received).toEqual([]);
    await driver.setTray?.(setting);
    expect((await driver.status()).trays[2]).toMatchObject({ material: 'ASA-CF', colourHex: '#00aa11' });
  },
);
