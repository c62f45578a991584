/** `dispatch`: automatic starts. */
import { type Command, Option } from 'commander';
import { Printer, Settings } from '#shared/contract/v2.ts';
import { WeeklyHours } from '#shared/domain/dispatch/schema.ts';
import { UsageError } from '../../platform/flags.ts';
import { type CliContext, keyOption } from '../context.ts';
import { formatList } from '../format.ts';
import { countOption, splitList } from '../options.ts';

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

export function addDispatchCommands(
  program: Command,
  { reader, writer, print, printSuccess }: CliContext,
): void {
  const dispatch = program.command('dispatch').description('Start jobs automatically.');

  dispatch
    .command('status')
    .description('Show why printers and jobs are waiting.')
    .action(async () => {
      const shop = reader();
      const status = await shop.dispatch();
      const printers = await shop.table('printers', Printer);
      const reason = { title: 'REASON', cell: ({ message }: { message: string }) => message };
      print(
        status,
        [
          formatList('printers', status.printers, [
            { title: 'PRINTER', cell: ({ id }) => printers.get(id)?.name ?? id },
            reason,
          ]),
          formatList('jobs', status.jobs, [{ title: 'JOB', cell: ({ id }) => id }, reason]),
        ].join('\n'),
      );
    });

  for (const state of ['on', 'off'])
    dispatch
      .command(`${state} <printer>`)
      .description(`Turn automatic dispatch ${state} for a printer.`)
      .addOption(keyOption())
      .action(async (printer: string) => {
        const shop = writer();
        const { id, name } = await shop.findPrinter(printer);
        await shop.execute({ type: 'printer.edit', id, autoDispatch: state === 'on' }, Printer);
        printSuccess(`Automatic dispatch is ${state} for ${name}.`, { id });
      });

  for (const paused of [true, false])
    dispatch
      .command(paused ? 'pause' : 'resume')
      .description(`${paused ? 'Pause' : 'Resume'} automatic dispatch for the whole shop.`)
      .addOption(keyOption())
      .action(async () => {
        const { id } = await writer().execute({ type: 'dispatch.pause', paused }, Settings);
        printSuccess(`${paused ? 'Paused' : 'Resumed'} automatic dispatch.`, { id });
      });

  dispatch
    .command('settings')
    .description('Show or change when jobs start.')
    .addOption(
      new Option('--staffed-hours <hours>', `such as ${EXAMPLE}, or "none" to unset`).argParser(parseHours),
    )
    .addOption(new Option('--quiet-hours <hours>', 'when nothing starts automatically').argParser(parseHours))
    .addOption(countOption('--stagger-seconds <seconds>', 'time between starts', 0))
    .addOption(
      countOption('--failure-limit <count>', 'failures in a row that hold a printer (0: no limit)', 0),
    )
    .addOption(keyOption())
    .action(async (flags: unknown) => {
      const Shown = Settings.pick({
        staffedHours: true,
        quietHours: true,
        staggerSeconds: true,
        failureLimit: true,
      });
      const edit: object = Shown.partial().parse(flags);
      const settings = Shown.parse(
        Object.keys(edit).length > 0
          ? (await writer().execute({ type: 'settings.edit', ...edit }, Settings)).entity
          : await reader().settings(),
      );
      print(
        settings,
        `Staffed hours: ${formatHours(settings.staffedHours) || 'always'}
Quiet hours: ${formatHours(settings.quietHours) || 'none'}
Time between starts: ${settings.staggerSeconds} s
Failure limit: ${settings.failureLimit || 'none'}
`,
      );
    });
}
