/** `jobs` and `queue`. Weight options are parsed to milligrams. */
import type { Command } from 'commander';
import { z } from 'zod';
import { Job, Print, Printer } from '#shared/contract/v2.ts';
import { suppliedParts } from '#shared/domain/jobs/schema.ts';
import type * as model from '#shared/domain/model.ts';
import { printerNames } from '#shared/domain/printers/names.ts';
import { formatZonedTime } from '#shared/i18n/zoned-time.ts';
import { UsageError } from '../../platform/flags.ts';
import { type CliContext, keyOption } from '../context.ts';
import { actionsOn, addCommand, byId, type Values } from '../declare.ts';
import { CliError, withHint } from '../errors.ts';
import { formatGrams, formatMaterials, NONE } from '../format.ts';
import { argument, gramsListOption, parsedOption, splitList, textOption } from '../options.ts';
import type { RecordsApi } from '../records-api.ts';
import { addJobCreation } from './add-job.ts';

export function addJobCommands(program: Command, context: CliContext): void {
  const { reader, printList } = context;
  const jobs = program.command('jobs').description('List, add, start and finish jobs.');
  addCommand(jobs, 'list', {
    description: 'List open and recently finished jobs, oldest first.',
    params: {
      status: parsedOption(
        '--status <status>',
        'show only Queued, Printing, Done or Cancelled jobs',
        toApiStatus,
      ),
    },
    run: async ({ status }) => {
      const shop = reader();
      const printerName = printerNames(await shop.table('printers', Printer));
      const timeZone = await shop.timeZone();
      const rows = await shop.jobs(status);
      printList('jobs', rows, {
        JOB: 'id',
        STATUS: formatStatus,
        PRINTER: (job) => printerName(job.printer_id) || NONE,
        DONE: formatProgress,
        FILAMENT: ({ materials }) => formatMaterials(materials),
        DUE: ({ dueAt }) => (dueAt === null ? NONE : formatZonedTime(dueAt, timeZone, 'end')),
        // Last, since it may be long.
        NAME: 'name',
      });
    },
  });
  addCommand(jobs, 'preflight', {
    description: 'Show what keeps a job from starting on each printer.',
    params: { id: argument('<id>') },
    run: async ({ id }) => {
      const { printers } = await reader().preflight(id);
      printList('printers', printers, {
        PRINTER: 'name',
        START: (row) => (row.canStart ? 'Yes' : row.canStartAnyway ? 'With --anyway' : 'No'),
        BLOCKERS: ({ blockers }) =>
          blockers.map(({ message, fix }) => `${message} (${fix})`).join('; ') || NONE,
      });
    },
  });
  addJobCreation(jobs, context);
  addJobActions(jobs, context);

  addCommand(program, 'queue', {
    description: 'Show the queue: where each job can start, or why it is waiting.',
    run: async () => {
      const shop = reader();
      const rows = await shop.list('queue', WaitingJob, { printers: context.isJson() ? undefined : 'best' });
      const printerName = printerNames(await shop.table('printers', Printer));
      const names = new Map((await shop.jobs()).map(({ id, name }) => [id, name]));
      printList('queued jobs', rows, {
        JOB: 'job',
        NAME: ({ job }) => names.get(job),
        PRINTER: ({ printers: [best] }) => (best ? printerName(best.printer) : NONE),
        STATUS: formatWait,
      });
    },
  });
}

/** The fields that the table needs. --json prints the others too. */
const WaitingJob = z.looseObject({
  job: z.string(),
  held: z.boolean(),
  waits: z.array(z.looseObject({ words: z.string() })),
  printers: z.array(z.looseObject({ printer: z.string(), changes: z.int() })),
  shortfalls: z.array(z.looseObject({ material: z.string(), shortMg: z.int() })),
});

function formatWait({ held, waits, printers: [best], shortfalls }: z.output<typeof WaitingJob>): string {
  if (held) return 'On hold';
  if (waits.length > 0) return `Waiting: ${waits.map(({ words }) => words).join('; ')}`;
  return [
    best !== undefined && best.changes > 0 ? 'Ready once filament is loaded' : 'Ready',
    ...shortfalls.map(
      ({ material, shortMg }) => `later copies need ${formatGrams(shortMg)} more ${material}`,
    ),
  ].join('; ');
}

const START_PARAMS = {
  printer: textOption('--printer <printer>', 'printer to use'),
  spool: textOption(
    '--spool <ids>',
    'one spool per material, separated by commas (default: the loaded spools)',
  ),
  slot: textOption('--slot <slots>', 'one slot per material, to print from whatever it holds'),
  cleared: 'confirm that the plate is clear',
  anyway: 'start even if the printer or filament does not match',
  acceptParts: 'count parts in another colour or material for the order, instead of for stock',
};

const WHICH_PRINTER = textOption('--printer <printer>', 'which printer, if the job is printing on several');

const usageParams = (fallback: string) => ({
  printer: WHICH_PRINTER,
  grams: gramsListOption(
    '--grams <grams>',
    `filament used, in total or per material as in 80,20 (default: ${fallback})`,
  ),
});

function describeJob(job: model.Job, status = formatStatus(job)): string {
  const progress = job.copies > 1 || job.parts !== null ? ` (${formatProgress(job)} done)` : '';
  return `Job ${job.id} is now ${status}${progress}.`;
}

function addJobActions(jobs: Command, context: CliContext): void {
  const { writer } = context;
  const action = actionsOn(jobs, context, {
    ...byId(Job),
    params: { key: keyOption() },
    json: (job) => ({ job }),
  });
  const message = (_: unknown, job: model.Job) => describeJob(job);

  action('job.start', {
    description: 'Start printing a copy.',
    params: START_PARAMS,
    input: (values, { id }) => toStart(writer(), id, values),
    onError: withHint('choiceRequired', (params) =>
      params?.['detail'] === 'printer'
        ? 'Use --printer.'
        : 'Use --spool or --slot, or load a spool with "spools move".',
    ),
    message,
  });
  action('job.finish', {
    description: 'Mark a print as done and deduct its filament.',
    params: {
      ...usageParams('as planned'),
      badParts: 'number of unusable parts on the plate',
      reason: 'what is wrong with those parts',
    },
    input: (values, { id }) => withUsage(writer(), id, values),
    message,
  });
  action('job.fail', {
    description: 'Mark a print as failed and queue the copy again.',
    params: { ...usageParams('none'), retry: 'do not queue the copy again', reason: 'why it failed' },
    input: (values, { id }) => withUsage(writer(), id, values),
    message,
  });
  action('job.cancel', {
    description: 'Cancel a job and all its running prints.',
    params: usageParams('none'),
    input: async ({ printer, grams }, { id }) => {
      if (grams !== undefined) return { used: [usageOf(await findPrint(writer(), id, printer), grams)] };
      if (printer === undefined) return {};
      throw new UsageError(
        '--printer only says where --grams were used. To stop one print, use "jobs fail".',
      );
    },
    message: (_, job) => describeJob(job, job.running > 0 ? 'stopping' : undefined),
  });
  action('job.reject', {
    description: 'Reject finished parts, so that they are printed again.',
    params: {
      reason: 'what is wrong with them',
      parts: 'number of parts (default: the whole plate)',
      print: ['--print <id>', 'the print they came from (default: the latest)'],
    },
    message,
  });
  action('job.changeSpool', {
    description: 'Continue a print on another spool.',
    params: {
      printer: WHICH_PRINTER,
      spool: ['--spool <id>', 'the new spool'],
      from: textOption('--from <id>', 'the old spool, if the print uses several'),
      usedMg: ['--grams <grams>', 'filament used from the old spool (default: all that was planned for it)'],
      anyway: 'continue even if the spool has another material',
    },
    input: async ({ printer, from, ...fields }, { id }) => {
      const print = (from ?? printer) === undefined ? undefined : await findPrint(writer(), id, printer);
      // After the change, a retry finds the old spool among the earlier ones.
      const old = print?.materials.find((material) =>
        [material, ...material.earlier].some((used) => used.spool === from),
      );
      if (from !== undefined && old === undefined)
        throw new CliError('refused', `Job ${id} is not using spool ${from}.`);
      return { ...fields, print: print?.id, tool: old?.tool };
    },
    message: ({ id }, _, { spool }) => `Job ${id} continues on spool ${spool}.`,
  });
  action('job.hold', { description: 'Put a job on hold.', input: () => ({ held: true }), message });
  action('job.hold', {
    name: 'release',
    description: 'Take a job off hold.',
    input: () => ({ held: false }),
    message,
  });
  action('job.approve', {
    description: 'Approve a submitted job.',
    message: ({ id }) => `Approved job ${id}.`,
  });
  action('job.decline', {
    description: 'Decline a submitted job.',
    params: { reason: textOption('--reason <text>', 'shown to the submitter').makeOptionMandatory() },
    message: ({ id }) => `Declined job ${id}.`,
  });
}

async function toStart(shop: RecordsApi, id: string, options: Values<'job.start', typeof START_PARAMS>) {
  const job = await shop.get('jobs', Job, id);
  const named = options.printer ?? job.printer;
  const printer = named === null ? undefined : await shop.findPrinter(named);
  // The printer's own plate decides which tools there are.
  const toolsOf = async () =>
    (await shop.preflight(id)).printers.find((row) => row.printer === printer?.id)?.mapping ?? job.materials;
  const given = async (flag: 'spool' | 'slot') =>
    options[flag] === undefined ? [] : perMaterial(`--${flag}`, splitList(options[flag]), await toolsOf());
  const ids = await given('spool');
  const slots = await given('slot');
  const spools = (ids.length > 0 ? ids : slots).map(([tool], n) => ({
    tool,
    spool: ids[n]?.[1],
    slot: slots[n] && Number(slots[n][1]),
  }));
  return {
    printer: printer?.id,
    spools: spools.length > 0 ? spools : undefined,
    cleared: options.cleared,
    anyway: options.anyway,
    acceptParts: options.acceptParts,
  };
}

type UsageValues = Readonly<{ printer?: string; grams?: number[] }>;

/** Replaces --printer and --grams with the fields that say which print used how much. */
async function withUsage<V extends UsageValues>(
  shop: RecordsApi,
  job: string,
  { printer, grams = [], ...fields }: V,
) {
  if (printer === undefined && grams.length <= 1) return { ...fields, usedMg: grams[0] };
  return { ...fields, ...usageOf(await findPrint(shop, job, printer), grams) };
}

function usageOf({ id, materials }: model.Print, mg: readonly number[]) {
  if (mg.length <= 1) return { print: id, usedMg: mg[0] };
  return {
    print: id,
    materials: perMaterial('--grams', mg, materials).map(([tool, usedMg]) => ({ tool, usedMg })),
  };
}

/** Returns the job's running print, or else the last one that ended, so that a retry with --key sends the same command. */
async function findPrint(shop: RecordsApi, job: string, printer: string | undefined): Promise<model.Print> {
  const query = { job, printer: printer && (await shop.findPrinter(printer)).id };
  const [latest, other] = await shop.list('prints', Print, query, 1);
  if (latest === undefined)
    throw new CliError(
      'refused',
      `Job ${job} is not printing${printer === undefined ? '' : ` on ${printer}`}.`,
    );
  if (other?.outcome === 'running')
    throw new CliError('refused', `Job ${job} is printing on several printers. Specify --printer.`);
  return latest;
}

/** Pairs each value with the tool of the material in the same position. */
function perMaterial<T>(
  flag: string,
  values: readonly T[],
  materials: readonly Readonly<{ tool: number }>[],
) {
  if (values.length !== materials.length)
    throw new UsageError(`${flag} needs one value per material, and the job has ${materials.length}.`);
  return values.map((value, n) => [materials[n]?.tool ?? n, value] as const);
}

/** `1 of 3` plates, or `9 of 50 parts`. */
const formatProgress = (job: model.Job) =>
  job.parts === null ? `${job.done} of ${job.copies}` : `${suppliedParts(job)} of ${job.parts} parts`;

function formatStatus({ status, held, approval, completedAt }: model.Job): string {
  if (completedAt !== null) return statusLabel(status);
  return (
    statusLabel(status) + (approval === 'pending' ? ', awaiting approval' : '') + (held ? ', on hold' : '')
  );
}

/** The API and --json call a printing job "Running". Both names are accepted as input. */
const toApiStatus = (status: string) => status.replace(/^printing$/i, 'Running');

function statusLabel(status: string): string {
  const name = status.charAt(0).toUpperCase() + status.slice(1).toLowerCase();
  return name === 'Running' ? 'Printing' : name;
}

/** Replaces "Running" with "Printing" in the `/api/v1` error that lists the job statuses. */
export function withStatusLabels(message: string): string {
  return message.startsWith('status:') ? message.replaceAll('Running', 'Printing') : message;
}
