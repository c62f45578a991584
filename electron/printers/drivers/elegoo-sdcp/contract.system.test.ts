import { elegooSdcp } from '#shared/drivers/elegoo-sdcp.ts';
import { describeDriverContract } from '../testing/contract.ts';
import { connectAtOnce, serveStrictly } from './testing/simulate.ts';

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
