/** The driver subscribes to events and polls the figures. Here Klipper answers as late as the real one does. */
import { expect, it, onTestFinished } from 'vitest';
import type { ConnectOptions } from '../../../printers/drivers/driver.ts';
import { connectMoonraker } from '../../../printers/drivers/moonraker/moonraker.ts';
import { serveMoonraker } from '../../../printers/drivers/moonraker/simulator/moonraker.ts';
import { eventually, openDriver } from '../../../printers/drivers/testing/open-driver.ts';
import { startFaultyLink } from '../../../printers/drivers/testing/faulty-link.ts';
import { servePrinter } from '../../../printers/simulator/simulated-printers.ts';

const NEVER_MS = 2 ** 31 - 1;

/** A print of 1,000 mm in a minute, which the driver last saw at 250 mm. Only `advance` moves it. */
async function printing(options: Partial<ConnectOptions> = {}) {
  const running = await servePrinter(serveMoonraker, { tickMs: NEVER_MS });
  onTestFinished(() => running.close());
  const { printer, secret } = running;
  for (const name of ['a.gcode', 'b.gcode']) printer.store(name);
  printer.start('a.gcode');
  printer.advance(15_000);
  const link = await startFaultyLink(running.url);
  const methods: string[] = [];
  const session = await openDriver(
    connectMoonraker,
    { url: link.url, secret },
    {
      pollMs: NEVER_MS,
      onTraffic(traffic) {
        if ('ws' in traffic) methods.push(/"method":"(.*?)"/.exec(String(traffic.message))?.[1] ?? '');
      },
      ...options,
    },
  );
  const count = (method: string) => methods.filter((name) => name === method).length;
  const ending = () => eventually(() => session.reports.find(({ outcome }) => outcome !== null));
  return { ...running, ...session, link, count, ending };
}

it('polls the figures, and is pushed none', async () => {
  const { printer, reported, count } = await printing({ pollMs: 500 });
  printer.advance(15_000);
  await reported({ filamentUsedMm: 500, progress: 0.5, layer: 50, elapsedSeconds: 30 });
  expect(count('notify_status_update')).toBe(0);
});

it('reports a pause before Klipper answers, and then its figures', async () => {
  const { printer, reports, reported } = await printing();
  printer.advance(1500);
  printer.pause();
  await reported({ state: 'paused', filamentUsedMm: 275, progress: 0.275 });
  expect(reports.find(({ state }) => state === 'paused')?.filamentUsedMm).toBe(250);
});

it('misses no momentary state, because it never subscribes again', async () => {
  const { printer, reports, reported, count } = await printing();
  for (let round = 0; round < 3; round++) {
    printer.advance(1500);
    printer.pause();
    printer.resume();
    await reported({ state: 'printing', filamentUsedMm: 275 + 25 * round });
  }
  expect(reports.filter(({ state }) => state === 'paused')).toHaveLength(3);
  expect(count('printer.objects.subscribe')).toBe(1);
});

it.each([
  ['cancel', 'cancelled', 275],
  ['fail', 'failed', 275],
  ['halt', 'failed', 275],
  ['finish', 'done', 1000],
] as const)('has the whole count in the first report after a %s', async (end, outcome, filamentUsedMm) => {
  const { printer, ending } = await printing();
  printer.advance(1500);
  printer[end]();
  await ending().toMatchObject({ outcome, filamentUsedMm });
});

it('keeps the last position through a cancel, which resets it', async () => {
  const { printer, reports, ending } = await printing({ pollMs: 10 });
  printer.cancel();
  await ending().toMatchObject({ outcome: 'cancelled' });
  expect(new Set(reports.map(({ filePosition }) => filePosition?.byte))).toEqual(new Set([250]));
});

it('keeps apart the counts of two prints with no answer between them', async () => {
  const { printer, reports, reported, ending } = await printing();
  printer.finish();
  printer.start('b.gcode');
  printer.advance(1500);
  await ending().toMatchObject({ file: 'a.gcode', outcome: 'done', filamentUsedMm: 1000 });
  await reported({ file: 'b.gcode', filamentUsedMm: 25 });
  const counts = reports.flatMap(({ file, filamentUsedMm }) => (file === 'b.gcode' ? [filamentUsedMm] : []));
  expect(new Set(counts)).toEqual(new Set([0, 25]));
});

it('blames an error for a slow cancel, although the print had moved on since the last poll', async () => {
  const { printer, server, reported, ending } = await printing();
  printer.advance(1500);
  server.console.error('Move out of range');
  printer.heat('nozzle', 0);
  await reported({ filamentUsedMm: 275 });
  printer.cancel();
  await ending().toMatchObject({ outcome: 'failed', faults: [{ text: 'Move out of range' }] });
});

it('does not blame an error that the print has outlived', async () => {
  const { printer, server, reported, ending } = await printing();
  printer.advance(1500);
  server.console.error('Camera not found');
  await reported({ filamentUsedMm: 275 });
  printer.advance(1500);
  await reported({ filamentUsedMm: 300 });
  printer.cancel();
  await ending().toMatchObject({ outcome: 'cancelled', faults: [] });
});

it('asks nothing more of a printer with a chatty console', async () => {
  const { server, count } = await printing();
  const queries = count('printer.objects.query');
  for (let line = 1; line <= 3; line++) {
    server.console.respond(`echo: Layer ${line}`);
    await eventually(() => count('notify_proc_stat_update')).toBeGreaterThanOrEqual(line);
  }
  expect([count('notify_gcode_response'), count('printer.objects.query')]).toEqual([3, queries]);
});

it('gives up on a poll that gets no answer', async () => {
  const { link, losses } = await printing({ pollMs: 500, timeoutMs: 3000 });
  link.fault = 'hang';
  await eventually(() => losses).toMatchObject([{ code: 'timeout' }]);
});
