/** `prints`. */
import { type Command, Option } from 'commander';
import type { z } from 'zod';
import { Print, Printer } from '../../../shared/contract/v2.ts';
import { type Figure, SOURCES } from '../../../shared/domain/prints/figures.ts';
import { isUndoneStart } from '../../../shared/domain/prints/handlers.ts';
import { ENGLISH } from '../../../shared/i18n/translator.ts';
import type { CliContext } from '../context.ts';
import { formatGrams, formatList, formatTime, NONE } from '../format.ts';
import { countOption } from '../options.ts';

const DEFAULT_LIMIT = 50;

type ListOptions = Readonly<{
  printer?: string;
  spool?: string;
  job?: string;
  source?: string;
  withoutJob?: true;
  needsChecking?: true;
  limit?: number;
}>;

const formatFigure = ({ spool, usedMg, source }: Figure) =>
  `${source === 'unknown' && usedMg === 0 ? '? g' : formatGrams(usedMg)} ${spool ?? 'no spool'} (${source})`;

function formatUsage({ usage, outcome }: z.output<typeof Print>): string {
  return outcome === 'running' ? NONE : usage.map(formatFigure).join(' + ') || 'unknown';
}

function formatDuration({ duration }: z.output<typeof Print>): string {
  if (duration === null) return NONE;
  const { seconds, source } = duration;
  return source === 'unknown' && seconds === 0 ? source : `${ENGLISH.duration(seconds * 1_000)} (${source})`;
}

export function addPrintCommands(program: Command, { reader, print }: CliContext): void {
  const prints = program.command('prints').description('List, correct and assign prints.');

  prints
    .command('list')
    .description('List running prints, then ended ones, newest first.')
    .option('--printer <printer>', 'show only prints on this printer')
    .option('--spool <id>', 'show only prints from this spool')
    .option('--job <id>', 'show only prints of this job')
    .option('--without-job', 'show only prints that belong to no job')
    .option('--needs-checking', 'show only prints whose amount, spool or outcome is uncertain')
    .addOption(new Option('--source <source>', 'show only prints with this source').choices(SOURCES))
    .addOption(countOption('--limit <count>', `most prints to show (default: ${DEFAULT_LIMIT})`))
    .action(async ({ printer, withoutJob, limit = DEFAULT_LIMIT, ...options }: ListOptions) => {
      const shop = reader();
      const { spool, job, source, needsChecking } = options;
      const query = {
        ...{ spool, job, source, needsChecking, hasJob: withoutJob && false },
        printer: printer && (await shop.findPrinter(printer)).id,
      };
      const found = await shop.list('prints', Print, query, limit);
      const rows = found.filter((one) => !isUndoneStart(one)).slice(0, limit);
      const printers = await shop.table('printers', Printer);
      print(
        rows,
        formatList('prints', rows, [
          { title: 'ID', cell: ({ id }) => id },
          { title: 'NAME', cell: ({ name }) => name || NONE },
          { title: 'PRINTER', cell: (row) => printers.get(row.printer)?.name ?? row.printer },
          { title: 'JOB', cell: (row) => row.job ?? NONE },
          { title: 'OUTCOME', cell: ({ outcome }) => outcome },
          { title: 'ENDED', cell: ({ endedAt }) => (endedAt === null ? NONE : formatTime(endedAt / 1_000)) },
          { title: 'TIME', cell: formatDuration },
          { title: 'FILAMENT', cell: formatUsage },
          { title: 'CHECK', cell: ({ questions }) => questions.join(', ') || NONE },
        ]),
      );
    });
}
