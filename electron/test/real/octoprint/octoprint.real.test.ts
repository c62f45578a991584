import { beforeAll, it } from 'vitest';
import { connectOctoPrint } from '../../../printers/drivers/octoprint/octoprint.ts';
import { describePrinterContract } from '../../../printers/drivers/testing/contract.ts';
import { printWithFailover } from '../failover.ts';
import { managePrograms } from '../program.ts';
import { startOctoPrint } from './octoprint.ts';

const programs = managePrograms();
let octoprint: Awaited<ReturnType<typeof startOctoPrint>>;
beforeAll(async () => {
  octoprint = await startOctoPrint(programs);
});

describePrinterContract('OctoPrint', {
  connect: connectOctoPrint,
  open: () => octoprint.open(),
  pollMs: 200,
  format: 'gcode',
  identity: false,
  history: true,
});

it('finishes a print although its owner is killed', async () => {
  await printWithFailover('octoprint', await octoprint.open());
});
