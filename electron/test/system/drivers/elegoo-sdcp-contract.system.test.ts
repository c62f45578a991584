import { elegooSdcp } from '#shared/drivers/elegoo-sdcp.ts';
import { describeDriverContract } from '../../../printers/drivers/testing/contract.ts';
import { connectAtOnce, serveStrictly } from '../../../printers/drivers/elegoo-sdcp/testing/simulate.ts';

describeDriverContract('Elegoo Centauri Carbon', {
  connect: connectAtOnce,
  serve: serveStrictly,
  format: 'gcode',
  identity: true,
  lacks: elegooSdcp.lacks,
  authenticates: false,
  hasFolders: false,
  downloadsWhilePrinting: false,
});
