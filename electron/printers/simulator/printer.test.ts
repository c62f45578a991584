import { zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { newSpool, SimulatedPrinter } from './printer.ts';
import { storeUpload } from './server.ts';

const PRINT_MS = 100_000;
const layer = (tool: number) =>
  `;LAYER_CHANGE\nT${tool}\n${['A', 'B'].map((name) => `EXCLUDE_OBJECT_START NAME=${name}\n${'G1 X100 Y100 E1\n'.repeat(50)}EXCLUDE_OBJECT_END\n`).join('')}`;
/** Four layers of 100 mm, of which the third is printed with tool 1. */
const TWO_TOOLS = Buffer.from(`M83\n${[0, 0, 1, 0].map(layer).join('')}`);

function printing(setup: Partial<Pick<SimulatedPrinter, 'slots' | 'toolMap' | 'nozzles'>> = {}) {
  const white = newSpool('PLA', '#ffffff');
  const red = newSpool('PETG', '#ff0000');
  const printer = new SimulatedPrinter({ printMs: PRINT_MS });
  Object.assign(printer, { slots: [white, red], ...setup });
  storeUpload(printer, 'part.gcode', TWO_TOOLS);
  printer.start('part.gcode');
  const run = printer.run!;
  const used = () => run.usage.map((entry) => ({ ...entry, mm: Math.round(entry.mm) }));
  const printLayers = (count: number) => printer.advance((count * PRINT_MS) / 4);
  return { printer, run, white, red, used, printLayers };
}

describe('usage', () => {
  it('follows the tool map to slots, spools and nozzles', () => {
    const nozzles = [{ diameterUm: 400 }, { diameterUm: 600 }];
    const { printer, run, white, red, used, printLayers } = printing({ toolMap: [2, 1], nozzles });
    printLayers(2.5);
    expect([printer.feeding, run.layer]).toEqual([1, 3]);
    printLayers(2);
    expect(run).toMatchObject({ state: 'done', filamentUsedMm: 400, layer: 4 });
    expect(used()).toEqual([
      { tool: 0, slot: 2, spool: red, nozzleUm: 600, mm: 300 },
      { tool: 1, slot: 1, spool: white, nozzleUm: 400, mm: 100 },
    ]);
    expect(white.remainingMm - red.remainingMm).toBeCloseTo(200);
  });

  it('ends where the print was cancelled', () => {
    const { printer, used, printLayers } = printing();
    printLayers(1.5);
    printer.cancel();
    printLayers(2);
    expect(used()).toMatchObject([{ slot: 1, mm: 150 }]);
  });

  it('does not depend on how often time advances', () => {
    const { printer, used } = printing();
    while (printer.active) printer.advance(37);
    expect(used()).toMatchObject([{ mm: 300 }, { mm: 100 }]);
    expect(printer.run?.filamentUsedMm).toBe(400);
  });

  it('leaves out the rest of a skipped object', () => {
    const { printer, used, printLayers } = printing();
    printLayers(1);
    expect([printer.skipObject('C'), printer.skipObject('B')]).toEqual([false, true]);
    printLayers(3);
    expect(used()).toMatchObject([{ mm: 200 }, { mm: 50 }]);
  });

  it('tells spools and nozzles apart that are changed in mid-print', () => {
    const { printer, white, used, printLayers } = printing();
    const blue = newSpool('PLA', '#0000ff');
    printLayers(0.5);
    printer.load(1, blue);
    printLayers(0.5);
    printer.fitNozzle(0, 800);
    printLayers(0.5);
    expect(used()).toMatchObject([
      { spool: white, nozzleUm: 400 },
      { spool: blue, nozzleUm: 400 },
      { spool: blue, nozzleUm: 800 },
    ]);
  });

  it('feeds a tool that the printer lacks from the slot in use', () => {
    const { used, printLayers } = printing({ slots: [newSpool('PLA', '#000000')] });
    printLayers(4);
    expect(used()).toMatchObject([
      { tool: 0, slot: 1, mm: 300 },
      { tool: 1, slot: 1, mm: 100 },
    ]);
  });

  it('never runs out without slots', () => {
    const { run, used, printLayers } = printing({ slots: [] });
    printLayers(4);
    expect(run.state).toBe('done');
    expect(used()).toMatchObject([{ slot: null, spool: null, mm: 300 }, { mm: 100 }]);
  });

  it('comes from the plate that was started', () => {
    const printer = new SimulatedPrinter();
    const plates = {
      'Metadata/plate_1.gcode': Buffer.from('G1 E10'),
      'Metadata/plate_2.gcode': Buffer.from('G1 E20'),
    };
    storeUpload(printer, 'box.gcode.3mf', Buffer.from(zipSync(plates)));
    expect(printer.start('box.gcode.3mf', 3)).toBe('fileMissing');
    printer.start('box.gcode.3mf', 2);
    printer.finish();
    expect(printer.run).toMatchObject({ plate: 2, filamentUsedMm: 20 });
  });
});

describe('a run-out', () => {
  it('pauses where the spool ends, until another is loaded', () => {
    const { printer, run, white, used, printLayers } = printing();
    white.remainingMm = 130;
    printLayers(4);
    expect(run).toMatchObject({ state: 'paused', layer: 2, filamentUsedMm: 130 });
    expect(printer).toMatchObject({ fault: { kind: 'runout' }, feeding: null, slots: [null, {}] });
    expect(printer.resume()).toBe(false);

    printer.load(1, newSpool('PLA', '#eeeeee'));
    expect(printer.resume()).toBe(true);
    printLayers(3);
    expect(run.state).toBe('done');
    expect(used().map(({ mm }) => mm)).toEqual([130, 170, 100]);
  });

  it('happens when the print reaches an empty slot, and not before', () => {
    const { printer, run, printLayers } = printing();
    printer.runOut(2);
    printLayers(1.9);
    expect(run.state).toBe('printing');
    printLayers(2);
    expect(run).toMatchObject({ state: 'paused', layer: 3, filamentUsedMm: 200 });
    expect(printer.currentSlot).toBe(2);
  });

  it('happens in a mapped slot that was never loaded', () => {
    const { printer, run, printLayers } = printing({ toolMap: [4] });
    printLayers(1);
    expect([run.state, run.filamentUsedMm, printer.currentSlot]).toEqual(['paused', 0, 4]);
  });

  it.each([false, true])('can be caused in the slot that is feeding (paused: %s)', (isPaused) => {
    const { printer, run, red, printLayers } = printing();
    printLayers(2.5);
    if (isPaused) printer.pause();
    printer.runOut();
    expect([run.state, printer.fault?.kind, red.remainingMm]).toEqual(['paused', 'runout', 0]);
    expect(printer.resume()).toBe(false);
  });
});
