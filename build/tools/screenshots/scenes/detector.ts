/** Failure detection. The detector's answers are stubbed, so no picture is sent. */
import { cameraPicture } from '#electron/printers/simulator/camera.ts';
import { SimulatedPrinter } from '#electron/printers/simulator/printer.ts';
import type { DetectorTest } from '#shared/contract/detector.ts';
import { intercept, stubRequest } from './intercept.ts';
import type { Scene } from './scene.ts';

const url = 'http://192.168.1.20:8000';
const SCORED: DetectorTest = {
  problem: null,
  printer: { id: 'MK4S-1', name: 'MK4S-1' },
  cameraProblem: null,
  picture: `data:image/jpeg;base64,${Buffer.from(cameraPicture(new SimulatedPrinter(), '#e07020')).toString('base64')}`,
  score: 0.18,
  threshold: 0.85,
};

export const DETECTOR: readonly Scene[] = [
  {
    name: 'detector-refused',
    stage: 'connected',
    screen: 'settings/integrations',
    before: stubRequest('detector', {
      ok: true,
      detector: { url: null, hasToken: false },
      test: { ...SCORED, score: null, problem: 'unauthorized' },
    }),
    async act({ press, field, see }) {
      await press('Connect PrintGuard');
      await field('Address').fill(url);
      await press('Test and connect');
      await see('.form-message p');
    },
  },
];
