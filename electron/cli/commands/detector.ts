/** `detector`: connects and tests the failure detector. */
import type { Command } from 'commander';
import { z } from 'zod';
import { DETECTOR_PATH, DETECTOR_TESTS_PATH, DetectorTest, DetectorView } from '#shared/contract/detector.ts';
import { type AlarmFigures, Report } from '#shared/contract/reports.ts';
import type { CliContext } from '../context.ts';
import { CliError } from '../errors.ts';
import { escapeText } from '../format.ts';

const hint = 'It is safe to run the command again.';
const Tested = DetectorTest.omit({ picture: true }).extend({ ok: z.boolean(), message: z.string() });

const formatVerdicts = ({ right, wrong, unanswered }: AlarmFigures['detector']) =>
  `${right} right, ${wrong} wrong, ${unanswered} not answered`;

const formatAlarms = ({ watched, missed, detector, printer }: AlarmFigures) => `In the last 30 days:
  PrintGuard's alarms: ${formatVerdicts(detector)}
  Printers' own alarms: ${formatVerdicts(printer)}
  Watched prints that failed without an alarm: ${missed} of ${watched}
`;

export function addDetectorCommands(program: Command, context: CliContext): void {
  const { client, writer, readSecret, print, printSuccess } = context;
  const command = program
    .command('detector')
    .description("Show the PrintGuard server that looks for failed prints, and the last 30 days' alarms.")
    .action(async () => {
      const detector = await client().read(DETECTOR_PATH, DetectorView);
      const { alarms } = await client().read('/api/v2/reports?limit=1', Report);
      const status =
        detector.url === null ? 'No detector is connected.' : `Connected to ${escapeText(detector.url)}.`;
      print({ ...detector, alarms }, `${status}\n${alarms ? formatAlarms(alarms) : ''}`);
    });

  command
    .command('connect')
    .description('Connect a PrintGuard server. An earlier token is deleted.')
    .argument('<address>', 'host name, IP address or URL')
    .option('--ask-secret', 'ask for its token, or read it from stdin')
    .action(async (url: string, { askSecret }: { askSecret?: true }) => {
      const body = { url, token: askSecret && (await readSecret()) };
      const detector = await client().writeWithoutRetry({
        method: 'PUT',
        path: DETECTOR_PATH,
        body,
        schema: DetectorView,
        hint,
      });
      printSuccess(`Saved ${detector.url}. Try it with "printraft detector test".`, detector);
    });

  command
    .command('test')
    .description("Have the detector score a camera's picture.")
    .argument('[printer]', 'whose camera; by default, one that is printing')
    .action(async (name: string | undefined) => {
      const printer = name === undefined ? undefined : (await writer().findPrinter(name)).id;
      const { ok, message, ...test } = await client().writeWithoutRetry({
        method: 'POST',
        path: DETECTOR_TESTS_PATH,
        body: { printer },
        schema: Tested,
        hint,
        slow: true,
      });
      if (!ok) throw new CliError('refused', message);
      printSuccess(message, test);
    });

  command
    .command('disconnect')
    .description('Stop checking prints, and delete the token.')
    .action(async () => {
      await client().writeWithoutRetry({ method: 'DELETE', path: DETECTOR_PATH, schema: z.unknown(), hint });
      printSuccess('No detector is connected.');
    });
}
