import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { openPrinterShop, PATIENT } from '../support/printer-shop.ts';

it('books each run once after a weekend on which 50 printers printed and the workstation was off', async () => {
  const { shop, send, connect, expectRecord } = await openPrinterShop({ workstations: 1 });
  const machines = [];
  for (let n = 0; n < 50; n++) {
    const running = await startSimulatedPrinter('moonraker', { tickMs: 0 });
    onTestFinished(() => running.close());
    machines.push({ id: await connect('moonraker', running.url, running.secret), printer: running.printer });
  }
  for (const { id } of machines)
    await expectRecord(`/printers/${id}`, { connection: { history: { keys: [] } } });

  await shop.kill(1, 'SIGTERM');
  const files = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => `${name}.gcode`);
  for (const { printer } of machines)
    for (const file of files) {
      printer.store(file);
      printer.start(file);
      printer.advance(1_000);
      printer.finish();
    }
  await shop.start(1);

  const countPrints = async () => {
    const { items } = z
      .object({ items: z.array(RECORDS.prints) })
      .parse(await send('GET', '/prints?limit=500'));
    return [items.length, items.filter(({ run }) => run?.historyKey).length];
  };
  await expect.poll(countPrints, PATIENT).toEqual([300, 300]);
});
