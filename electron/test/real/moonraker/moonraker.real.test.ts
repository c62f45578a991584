import { beforeAll, it } from 'vitest';
import { connectMoonraker } from '../../../printers/drivers/moonraker/moonraker.ts';
import { describePrinterContract } from '../../../printers/drivers/testing/contract.ts';
import { printWithFailover } from '../failover.ts';
import { managePrograms } from '../program.ts';
import { startKlipperPrinter } from './moonraker.ts';

const programs = managePrograms();
let temporary: string;
let klipper: Awaited<ReturnType<typeof startKlipperPrinter>>;
beforeAll(async () => {
  temporary = await programs.folder();
  klipper = await startKlipperPrinter(programs, temporary);
});

describePrinterContract('Moonraker', {
  connect: connectMoonraker,
  open: () => klipper.open(),
  pollMs: 5000,
  format: 'gcode',
  identity: true,
  history: true,
});

it('finishes a print although its owner is killed', async () => {
  await printWithFailover('moonraker', await klipper.open());
});
