/** `prints`. */
import type { Command } from 'commander';
import type { z } from 'zod';
import { Print, Printer } from '#shared/contract/v2.ts';
import { type Figure, SOURCES } from '#shared/domain/prints/usage-schema.ts';
import { isUndoneStart } from '#shared/domain/prints/lookup.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { UsageError } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { actionsOn, addCommand, byId } from '../declare.ts';
import { formatGrams, formatTime, NONE } from '../format.ts';
import {
  argument,
  choiceOption,
  countOption,
  flagOption,
  gramsListOption,
  parsedOption,
  splitList,
  textOption,
} from '../options.ts';

const DEFAULT_LIMIT = 50;

/** One edit per figure. A list that is shorter than the print's would remove the others. */
function editsOf({ usage }: z.output<typeof Print>, grams?: number[], spool?: string[]) {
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

export function addPrintCommands(program: Command, context: CliContext): void {
  const { reader, writer, printList } = context;
  const prints = program.command('prints').description('List, correct and assign prints.');

  addCommand(prints, 'list', {
    description: 'List running prints, then ended ones, newest first.',
    params: {
      printer: textOption('--printer <printer>', 'show only prints on this printer'),
      spool: textOption('--spool <id>', 'show only prints from this spool'),
      job: textOption('--job <id>', 'show only prints of this job'),
      withoutJob: flagOption('--without-job', 'show only prints that belong to no job'),
      needsChecking: flagOption(
        '--needs-checking',
        'show only prints whose amount, spool or outcome is uncertain',
      ),
      source: choiceOption('--source <source>', 'show only prints with this source', SOURCES),
      limit: countOption('--limit <count>', `most prints to show (default: ${DEFAULT_LIMIT})`),
    },
    run: async ({ printer, withoutJob, limit = DEFAULT_LIMIT, ...filter }) => {
      const shop = reader();
      const query = {
        ...filter,
        hasJob: withoutJob && false,
        printer: printer && (await shop.findPrinter(printer)).id,
      };
      const found = await shop.list('prints', Print, query, limit);
      const rows = found.filter((print) => !isUndoneStart(print)).slice(0, limit);
      const printers = await shop.table('printers', Printer);
      printList('prints', rows, {
        ID: 'id',
        NAME: ({ name }) => name || NONE,
        PRINTER: (row) => printers.get(row.printer)?.name ?? row.printer,
        JOB: 'job',
        OUTCOME: 'outcome',
        ENDED: ({ endedAt }) => (endedAt === null ? NONE : formatTime(endedAt / 1_000)),
        TIME: formatDuration,
        FILAMENT: formatUsage,
        CHECK: 'questions',
      });
    },
  });

  const action = actionsOn(prints, context, byId(Print));
  action('print.correct', {
    description: 'Correct a print that has ended, or accept its estimate.',
    params: {
      grams: gramsListOption('--grams <grams>', 'filament used; one value per figure, separated by commas'),
      spool: parsedOption('--spool <ids>', 'spool to charge; one per figure, separated by commas', splitList),
      minutes: countOption('--minutes <minutes>', 'print time'),
      outcome: 'how it really ended',
      reviewed: ['--accept', 'accept whatever is still uncertain'],
    },
    input: async (values, { id }) => {
      const { grams, spool, minutes, ...fields } = values;
      const usage = editsOf(await writer().get('prints', Print, id), grams, spool);
      if (Object.keys(values).length === 0)
        throw new UsageError('Give --grams, --spool, --minutes, --outcome or --accept.');
      return { ...fields, usage, durationSeconds: minutes && minutes * 60 };
    },
    message: ({ id }, print) => `Print ${id} used ${formatUsage(print)}.`,
  });
  action('print.accept', { message: ({ id }) => `The parts of print ${id} count for its order.` });
  action('print.assign', {
    description: 'Count a print that was started elsewhere as a copy of a job.',
    params: { job: argument('[job]'), none: flagOption('--none', 'take it away from its job') },
    input: ({ job = null, none = false }) => {
      if (none === (job !== null)) throw new UsageError('Give either a job or --none.');
      return { job };
    },
    message: ({ id }, _, { job }) =>
      `Print ${id} now belongs to ${job === undefined ? 'no job' : `job ${job}`}.`,
  });
}
