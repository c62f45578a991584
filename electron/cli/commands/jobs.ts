/** `jobs` and `queue`. Weight options are parsed to milligrams. */
import type { Command } from 'commander';
import { z } from 'zod';
import { Job, Print, Printer } from '#shared/contract/v2.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import { variantFor } from '#shared/domain/jobs/variants.ts';
import type * as model from '#shared/domain/model.ts';
import { printerNames } from '#shared/domain/printers/names.ts';
import { formatZonedTime } from '#shared/i18n/zoned-time.ts';
import { UsageError } from '../../platform/flags.ts';
import { type CliContext, keyOption } from '../context.ts';
import { CliError } from '../errors.ts';
import { formatGrams, formatList, formatMaterials, NONE } from '../format.ts';
import { countOption, gramsListOption, gramsOption, splitList } from '../options.ts';
import type { RecordsApi } from '../records-api.ts';
import { addJobCreation } from './add-job.ts';

export function addJobCommands(program: Command, context: CliContext): void {
  const jobs = program.command('jobs').description('List, add, start and finish jobs.');
  jobs
    .command('list')
    .description('List open and recently finished jobs, oldest first.')
    .option('--status <status>', 'show only Queued, Printing, Done or Cancelled jobs', toApiStatus)
    .action(({ status }: { status?: string }) => listJobs(context, status));
  jobs
    .command('preflight <id>')
    .description('Show what keeps a job from starting on each printer.')
    .action((id: string) => showPreflight(context, id));
  addJobCreation(jobs, context);
  addJobActions(jobs, context);

  program
    .command('queue')
    .description('Show the queue: where each job can start, or why it is waiting.')
    .action(() => showQueue(context));
}

async function listJobs({ reader, print }: CliContext, status: string | undefined): Promise<void> {
  const shop = reader();
  const printerName = printerNames(await shop.table('printers', Printer));
  const timeZone = await shop.timeZone();
  const rows = await shop.jobs(status);
  print(
    rows,
    formatList('jobs', rows, [
      { title: 'JOB', cell: ({ id }) => id },
      { title: 'STATUS', cell: formatStatus },
      { title: 'PRINTER', cell: (job) => printerName(job.printer_id) || NONE },
      { title: 'DONE', cell: formatProgress },
      { title: 'FILAMENT', cell: ({ materials }) => formatMaterials(materials) },
      {
        title: 'DUE',
        cell: ({ dueAt }) => (dueAt === null ? NONE : formatZonedTime(dueAt, timeZone, 'end')),
      },
      // Last, since it may be long.
      { title: 'FILE', cell: ({ file }) => file },
    ]),
  );
}

async function showPreflight({ reader, print }: CliContext, id: string): Promise<void> {
  const { printers } = await reader().preflight(id);
  print(
    printers,
    formatList('printers', printers, [
      { title: 'PRINTER', cell: ({ name }) => name },
      { title: 'START', cell: (row) => (row.canStart ? 'Yes' : row.canStartAnyway ? 'With --anyway' : 'No') },
      {
        title: 'BLOCKERS',
        cell: ({ blockers }) => blockers.map(({ message, fix }) => `${message} (${fix})`).join('; ') || NONE,
      },
    ]),
  );
}

/** The fields that the table needs. --json prints the others too. */
const WaitingJob = z.looseObject({
  job: z.string(),
  held: z.boolean(),
  waits: z.array(z.looseObject({ words: z.string() })),
  printers: z.array(z.looseObject({ printer: z.string(), changes: z.int() })),
  shortfalls: z.array(z.looseObject({ material: z.string(), shortMg: z.int() })),
});

async function showQueue({ reader, print }: CliContext): Promise<void> {
  const shop = reader();
  const rows = await shop.list('queue', WaitingJob);
  const printerName = printerNames(await shop.table('printers', Printer));
  const files = new Map((await shop.jobs()).map(({ id, file }) => [id, file]));
  print(
    rows,
    formatList('queued jobs', rows, [
      { title: 'JOB', cell: ({ job }) => job },
      { title: 'FILE', cell: ({ job }) => files.get(job) ?? NONE },
      { title: 'PRINTER', cell: ({ printers: [best] }) => (best ? printerName(best.printer) : NONE) },
      { title: 'STATUS', cell: formatWait },
    ]),
  );
}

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

type StartOptions = Readonly<{ printer?: string; spool?: string; cleared?: true; anyway?: true }>;
type UsageOptions = Readonly<{ printer?: string; grams?: number[] }>;

function addJobActions(jobs: Command, { api, writer, printSuccess }: CliContext): void {
  const action = (name: string, description: string) =>
    jobs.command(`${name} <id>`).description(description).addOption(keyOption());
  const printAction = (name: string, description: string) =>
    action(name, description).option(
      '--printer <printer>',
      'which printer, if the job is printing on several',
    );
  const usedOption = (fallback: string) =>
    gramsListOption(
      '--grams <grams>',
      `filament used, in total or per material as in 80,20 (default: ${fallback})`,
    );
  const execute = async (command: SingleInput, message?: string) => {
    const { id, entity: job } = await writer().execute(command, Job);
    const progress = job.copies > 1 || job.parts !== null ? ` (${formatProgress(job)} done)` : '';
    const status = command.type === 'job.cancel' && job.running > 0 ? 'stopping' : formatStatus(job);
    printSuccess(message ?? `Job ${id} is now ${status}${progress}.`, { id, job });
  };

  action('start', 'Start printing a copy.')
    .option('--printer <printer>', 'printer to use')
    .option('--spool <ids>', 'one spool per material, separated by commas (default: the loaded spools)')
    .option('--cleared', 'confirm that the plate is clear')
    .option('--anyway', 'start even if the printer or filament does not match')
    .action(async (id: string, options: StartOptions) =>
      execute(await toStart(writer(), id, options)).catch(suggestStartOption),
    );

  printAction('finish', 'Mark a print as done and deduct its filament.')
    .alias('done')
    .addOption(usedOption('as planned'))
    .addOption(countOption('--bad-parts <count>', 'number of unusable parts on the plate', 0))
    .option('--reason <text>', 'what is wrong with those parts')
    .action(
      async (
        id: string,
        { badParts, reason, ...usage }: UsageOptions & { badParts?: number; reason?: string },
      ) => execute({ type: 'job.finish', id, badParts, reason, ...(await toUsage(writer(), id, usage)) }),
    );

  printAction('fail', 'Mark a print as failed and queue the copy again.')
    .addOption(usedOption('none'))
    .option('--no-retry', 'do not queue the copy again')
    .option('--reason <text>', 'why it failed')
    .action(
      async (id: string, { retry, reason, ...usage }: UsageOptions & { retry: boolean; reason?: string }) =>
        execute({ type: 'job.fail', id, retry, reason, ...(await toUsage(writer(), id, usage)) }),
    );

  printAction('cancel', 'Cancel a job and all its running prints.')
    .addOption(usedOption('none'))
    .action(async (id: string, { printer, grams }: UsageOptions) => {
      if (grams === undefined && printer !== undefined)
        throw new UsageError(
          '--printer only says where --grams were used. To stop one print, use "jobs fail".',
        );
      if (grams === undefined) return execute({ type: 'job.cancel', id });
      const print = await findPrint(writer(), id, printer);
      return execute({ type: 'job.cancel', id, used: [usageOf(print, grams)] });
    });

  action('reject', 'Reject finished parts, so that they are printed again.')
    .requiredOption('--reason <text>', 'what is wrong with them')
    .addOption(countOption('--parts <count>', 'number of parts (default: the whole plate)'))
    .option('--print <id>', 'the print they came from (default: the latest)')
    .action((id: string, options: { reason: string; parts?: number; print?: string }) =>
      execute({ type: 'job.reject', id, ...options }),
    );

  printAction('change-spool', 'Continue a print on another spool.')
    .requiredOption('--spool <id>', 'the new spool')
    .option('--from <id>', 'the old spool, if the print uses several')
    .addOption(
      gramsOption(
        '--grams <grams>',
        'filament used from the old spool (default: all that was planned for it)',
      ),
    )
    .action(
      async (id: string, options: { spool: string; from?: string; printer?: string; grams?: number }) => {
        const { spool, from, printer, grams: usedMg } = options;
        const print = (from ?? printer) === undefined ? undefined : await findPrint(writer(), id, printer);
        // After the change, a retry finds the old spool among the earlier ones.
        const old = print?.materials.find((material) =>
          [material, ...material.earlier].some((used) => used.spool === from),
        );
        if (from !== undefined && old === undefined)
          throw new CliError('refused', `Job ${id} is not using spool ${from}.`);
        await execute(
          { type: 'job.changeSpool', id, print: print?.id, tool: old?.tool, spool, usedMg },
          `Job ${id} continues on spool ${spool}.`,
        );
      },
    );

  action('hold', 'Put a job on hold.').action((id: string) => execute({ type: 'job.hold', id, held: true }));
  action('release', 'Take a job off hold.').action((id: string) =>
    execute({ type: 'job.hold', id, held: false }),
  );

  action('approve', 'Approve a submitted job.').action((id: string) =>
    execute({ type: 'job.approve', id }, `Approved job ${id}.`),
  );
  action('decline', 'Decline a submitted job.')
    .requiredOption('--reason <text>', 'shown to the submitter')
    .action((id: string, { reason }: { reason: string }) =>
      execute({ type: 'job.decline', id, reason }, `Declined job ${id}.`),
    );

  action('set-status', 'Set a job to Printing, Done or Cancelled, as the original Python client does.')
    .argument('<status>')
    .action(async (id: string, status: string) => {
      await api().setJobStatus(id, toApiStatus(status));
      printSuccess(`Job ${id} is now ${statusLabel(status)}.`);
    });
}

async function toStart(shop: RecordsApi, id: string, options: StartOptions): Promise<SingleInput> {
  const job = await shop.get('jobs', Job, id);
  // Scripts written for the original client assign both printer and spool, and never clear a plate.
  const isLegacy =
    job.fileId === null && job.printer !== null && job.spool !== null && Object.keys(options).length === 0;
  const named = options.printer ?? job.printer;
  const printer = named === null ? undefined : await shop.findPrinter(named);
  const { materials } = printer === undefined ? job : variantFor(job, printer);
  const spools =
    options.spool === undefined ? undefined : perMaterial('--spool', splitList(options.spool), materials);
  return {
    type: 'job.start',
    id,
    printer: printer?.id,
    spools: spools?.map(([tool, spool]) => ({ tool, spool })),
    cleared: options.cleared ?? (isLegacy && !printer?.connection),
    anyway: options.anyway ?? isLegacy,
  };
}

function suggestStartOption(cause: unknown): never {
  if (!(cause instanceof CliError) || cause.problem?.code !== 'choiceRequired') throw cause;
  const { problem } = cause;
  const hint =
    problem.params?.['detail'] === 'printer'
      ? 'Use --printer.'
      : 'Use --spool, or load one with "spools move".';
  throw new CliError('refused', `${cause.message} ${hint}`, { cause, problem });
}

async function toUsage(shop: RecordsApi, job: string, { printer, grams = [] }: UsageOptions) {
  if (printer === undefined && grams.length <= 1) return { usedMg: grams[0] };
  return usageOf(await findPrint(shop, job, printer), grams);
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
const formatProgress = ({ parts, goodParts, copies, done }: model.Job) =>
  parts === null ? `${done} of ${copies}` : `${goodParts} of ${parts} parts`;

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

/** Replaces "Running" with "Printing" in the `/api/v1` errors that name job statuses. */
export function withStatusLabels(message: string): string {
  return /^(Invalid status transition|status):/.test(message)
    ? message.replaceAll('Running', 'Printing')
    : message;
}
