/** `dispatch`: automatic starts. */
import type { Command } from 'commander';
import { Printer, Settings } from '#shared/contract/v2.ts';
import { WeeklyHours } from '#shared/domain/dispatch/schema.ts';
import { UsageError } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { actionsOn, addCommand, PRINTER } from '../declare.ts';
import { formatList } from '../format.ts';
import { ON_OFF, parsedOption, splitList } from '../options.ts';
import { updateSettings } from './settings.ts';

const DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
const EXAMPLE = '"mon-fri 08:00-18:00, sat 09:00-12:00"';

function parseHours(text: string) {
  const periods = (text === 'none' ? [] : splitList(text.toLowerCase())).map((item) => {
    const [, first = '', last = first, from, to] = /^(\w+)(?:-(\w+))? +(\S+)-(\S+)$/.exec(item) ?? [];
    const start = DAYS.indexOf(first);
    const end = DAYS.indexOf(last);
    const length = start < 0 || end < 0 ? 0 : ((end - start + 7) % 7) + 1;
    return { days: Array.from({ length }, (_, n) => ((start + n) % 7) + 1), from, to };
  });
  const { data } = WeeklyHours.safeParse(periods);
  if (data === undefined) throw new UsageError(`Hours must be "none" or like ${EXAMPLE}, not "${text}".`);
  return data;
}

const formatHours = (hours: WeeklyHours) =>
  hours.map(({ days, from, to }) => `${days.map((day) => DAYS[day - 1]).join('/')} ${from}-${to}`).join(', ');

export function addDispatchCommands(program: Command, context: CliContext): void {
  const { reader, writer, print, printSuccess } = context;
  const dispatch = program.command('dispatch').description('Start jobs automatically.');

  addCommand(dispatch, 'status', {
    description: 'Show why printers and jobs are waiting.',
    run: async () => {
      const shop = reader();
      const status = await shop.dispatch();
      const printers = await shop.table('printers', Printer);
      print(
        status,
        [
          formatList('printers', status.printers, {
            PRINTER: ({ id }) => printers.get(id)?.name ?? id,
            REASON: 'message',
          }),
          formatList('jobs', status.jobs, { JOB: 'id', REASON: 'message' }),
        ].join('\n'),
      );
    },
  });

  const action = actionsOn(dispatch, context, PRINTER);
  for (const [state, autoDispatch] of Object.entries(ON_OFF))
    action('printer.edit', {
      name: state,
      description: `Turn auto-start ${state} for a printer.`,
      input: () => ({ autoDispatch }),
      message: ({ name }) => `Auto-start is ${state} for ${name}.`,
    });

  for (const paused of [true, false])
    addCommand(dispatch, paused ? 'pause' : 'resume', {
      sends: 'dispatch.pause',
      description: `${paused ? 'Pause' : 'Resume'} auto-start for the whole shop.`,
      run: async () => {
        const { id } = await writer().execute({ type: 'dispatch.pause', paused }, Settings);
        printSuccess(`${paused ? 'Paused' : 'Resumed'} auto-start.`, { id });
      },
    });

  addCommand(dispatch, 'settings', {
    sends: 'settings.edit',
    description: 'Show or change when jobs start.',
    params: {
      staffedHours: parsedOption(
        '--staffed-hours <hours>',
        `such as ${EXAMPLE}, or "none" to unset`,
        parseHours,
      ),
      quietHours: parsedOption('--quiet-hours <hours>', 'when nothing starts automatically', parseHours),
      staggerSeconds: ['--stagger-seconds <seconds>', 'time between starts'],
      failureLimit: 'failures in a row that hold a printer (0: no limit)',
    },
    run: async (changes) => {
      const { staffedHours, quietHours, staggerSeconds, failureLimit } = await updateSettings(
        context,
        changes,
      );
      print(
        { staffedHours, quietHours, staggerSeconds, failureLimit },
        `Opening hours: ${formatHours(staffedHours) || 'always'}
Quiet hours: ${formatHours(quietHours) || 'none'}
Time between starts: ${staggerSeconds} s
Failure limit: ${failureLimit || 'none'}
`,
      );
    },
  });
}
