import { describe, expect, it, onTestFinished } from 'vitest';
import { readRecording } from '../../testing/recordings.ts';
import { servePrinter } from '../../../simulator/simulated-printers.ts';
import { expectRecordedAnswer } from '../../../simulator/testing/replay.ts';
import { SD_CARD, servePrusaLink } from './prusalink.ts';
import { needsExternalFixtures } from '../../../../test/support/external-fixtures.ts';

const TOLERANCE = {
  varying: /\.(server|hostname|id|size|free_space|temp_\w+|time_\w+|flow|estimated_print_time)$/,
  required: /\.(serial|storage|printer|state|job|id|progress|file|display_name)$/,
};

async function simulate(board: 'buddy' | 'pi', secret: string) {
  const running = await servePrinter((printer, options) => servePrusaLink(printer, { ...options, board }), {
    tickMs: 0,
    secret,
  });
  onTestFinished(() => running.close());
  return running;
}

describe('the simulated PrusaLink', needsExternalFixtures('printers/prusalink'), () => {
  it.each([
    ['prusalink', 'xl-idle', 'buddy'],
    ['prusalink-gpl', 'buddy-printing', 'buddy'],
    ['prusalink-gpl', 'mk3s-pi-printing', 'pi'],
  ] as const)('answers as captured in %s/%s', async (folder, capture, board) => {
    const running = await simulate(board, '');
    const lines = readRecording(folder, capture).filter(({ status }) => status !== 401);
    const name = (board === 'pi' ? SD_CARD : '') + /"display_name":"(.*?)"/.exec(JSON.stringify(lines))![1]!;
    running.printer.store(name);
    if (capture.endsWith('printing')) running.printer.start(name);
    for (const line of lines) await expectRecordedAnswer(running, { status: 200, ...line }, TOLERANCE);
  });

  it('challenges like an XL, without qop or algorithm', async () => {
    const captured = readRecording('prusalink').find(({ status }) => status === 401)!;
    const response = await fetch(`${(await simulate('buddy', 'secret')).url}/api/version`);
    const withoutNonce = (header: string) => header.replace(/[\da-f]{16}/, '');
    expect(withoutNonce(response.headers.get('www-authenticate')!)).toBe(
      withoutNonce(captured.headers!['www-authenticate']!),
    );
    expect(await response.json()).toEqual(captured.body);
  });
});
