/** `prints`. */
import { type Command, Option } from 'commander';
import type { z } from 'zod';
import { Print, Printer } from '#shared/contract/v2.ts';
import { type Figure, SOURCES } from '#shared/domain/prints/usage-schema.ts';
import { isUndoneStart } from '#shared/domain/prints/lookup.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { UsageError } from '../../platform/flags.ts';
import { type CliContext, keyOption } from '../context.ts';
import { formatGrams, formatList, formatTime, NONE } from '../format.ts';
import { countOption, gramsListOption, splitList } from '../options.ts';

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

type CorrectOptions = Readonly<{
  grams?: readonly number[];
  spool?: readonly string[];
  minutes?: number;
  outcome?: 'done' | 'failed' | 'cancelled';
  accept?: true;
}>;

/** One edit per figure. A list that is shorter than the print's would remove the others. */
function editsOf({ usage }: z.output<typeof Print>, { grams, spool }: CorrectOptions) {
  const count = Math.max(usage.length, grams?.length ?? 0, spool?.length ?? 0);
  if ([grams, spool].some((list) => list !== undefined && list.length < count))
    throw new UsageError(`--grams and --spool need one value per figure, and there are ${count}.`);
  if (grams === undefined && spool === undefined) return undefined;
  return Array.from({ length: count }, (_, n) => ({ usedMg: grams?.[n], spool: spool?.[n] }));
}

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

export function addPrintCommands(
  program: Command,
  { reader, writer, print, printSuccess }: CliContext,
): void {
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
        spool,
        job,
        source,
        needsChecking,
        hasJob: withoutJob && false,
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

  prints
    .command('correct <id>')
    .description('Correct a print that has ended, or accept its estimate.')
    .addOption(gramsListOption('--grams <grams>', 'filament used; one value per figure, separated by commas'))
    .option('--spool <ids>', 'spool to charge; one per figure, separated by commas', splitList)
    .addOption(countOption('--minutes <minutes>', 'print time'))
    .addOption(
      new Option('--outcome <outcome>', 'for a print started elsewhere').choices([
        'done',
        'failed',
        'cancelled',
      ]),
    )
    .option('--accept', 'accept whatever is still uncertain')
    .addOption(keyOption())
    .action(async (id: string, options: CorrectOptions) => {
      const shop = writer();
      const { minutes, outcome, accept: reviewed } = options;
      const usage = editsOf(await shop.get('prints', Print, id), options);
      const changes = { usage, durationSeconds: minutes && minutes * 60, outcome, reviewed };
      if (Object.values(changes).every((value) => value === undefined))
        throw new UsageError('Give --grams, --spool, --minutes, --outcome or --accept.');
      const { entity } = await shop.execute({ type: 'print.correct', id, ...changes }, Print);
      printSuccess(`Print ${id} used ${formatUsage(entity)}.`, { id });
    });

  prints
    .command('assign <id> [job]')
    .description('Count a print that was started elsewhere as a copy of a job.')
    .option('--none', 'take it away from its job')
    .addOption(keyOption())
    .action(async (id: string, job: string | undefined, { none = false }: { none?: boolean }) => {
      if (none === (job !== undefined)) throw new UsageError('Give either a job or --none.');
      await writer().execute({ type: 'print.assign', id, job: job ?? null }, Print);
      printSuccess(`Print ${id} now belongs to ${job === undefined ? 'no job' : `job ${job}`}.`, { id });
    });
}
