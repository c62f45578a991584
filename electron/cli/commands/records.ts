/** `printers`, `filaments` and `jobs`. As in `/api/v1`, a "filament" here is a spool. */
import type { Command } from 'commander';
import type { FilamentRow, JobRow, PrinterRow } from '../../../shared/contract/v1.ts';
import { UsageError } from '../../platform/flags.ts';
import { type CliContext, keyOption } from '../context.ts';
import { parseGrams, formatTable, formatTime } from '../format.ts';
import type { NewFilament, NewJob, NewPrinter } from '../api.ts';

export function addRecordCommands(program: Command, context: CliContext): void {
  addPrinterCommands(program.command('printers').description('List and add printers.'), context);
  addSpoolCommands(program.command('filaments').description('List and add spools of filament.'), context);
  addJobCommands(program.command('jobs').description('List, add and update jobs.'), context);
}

function addPrinterCommands(printers: Command, { api, print, printSuccess }: CliContext): void {
  printers
    .command('list')
    .description('List printers.')
    .action(async () => {
      const rows = await api().printers();
      print(rows, formatPrinters(rows));
    });

  printers
    .command('add')
    .description('Add a printer.')
    .requiredOption('--id <id>', 'ID for the new printer')
    .requiredOption('--company <name>', 'manufacturer')
    .requiredOption('--model <name>', 'model')
    .addOption(keyOption())
    .action(async ({ id, company, model }: NewPrinter) => {
      await api().addPrinter({ id, company, model });
      printSuccess(`Added printer ${id}.`);
    });
}

type SpoolOptions = Omit<NewFilament, 'remaining'> & Readonly<{ remaining?: number }>;

function addSpoolCommands(filaments: Command, { api, print, printSuccess }: CliContext): void {
  filaments
    .command('list')
    .description('List spools.')
    .action(async () => {
      const rows = await api().filaments();
      print(rows, formatSpools(rows));
    });

  filaments
    .command('add')
    .description('Add a spool.')
    .requiredOption('--id <id>', 'ID for the new spool')
    .requiredOption('--type <material>', 'material, such as PLA, PETG, ABS or TPU')
    .requiredOption('--color <name>', 'colour')
    .requiredOption('--total <grams>', 'net weight when full', gramsParser('--total'))
    .option('--remaining <grams>', 'remaining weight (default: full)', gramsParser('--remaining'))
    .addOption(keyOption())
    .action(async ({ id, type, color, total, remaining = total }: SpoolOptions) => {
      await api().addFilament({ id, type, color, total, remaining });
      printSuccess(`Added spool ${id}.`);
    });
}

function addJobCommands(jobs: Command, { api, print, printSuccess }: CliContext): void {
  jobs
    .command('list')
    .description('List jobs.')
    .option('--status <status>', 'show only Queued, Printing, Done or Cancelled jobs', toApiStatus)
    .action(async ({ status }: { status?: string }) => {
      const rows = await api().jobs(status);
      print(rows, formatJobs(rows));
    });

  jobs
    .command('add')
    .description('Add a job to the queue.')
    .requiredOption('--id <id>', 'ID for the new job')
    .requiredOption('--printer <id>', 'printer to use')
    .requiredOption('--filament <id>', 'spool to use')
    .requiredOption('--file <path>', 'G-code file')
    .requiredOption('--weight <grams>', 'filament needed', gramsParser('--weight'))
    .addOption(keyOption())
    .action(async (job: NewJob) => {
      await api().addJob(job);
      printSuccess(`Queued job ${job.id}.`);
    });

  const setStatus = async (id: string, status: string) => {
    await api().setJobStatus(id, status);
    printSuccess(`Job ${id} is now ${statusLabel(status)}.`);
  };
  for (const [name, status, description] of [
    ['start', 'Running', 'Mark a queued job as printing.'],
    ['done', 'Done', 'Mark a job as done and deduct its weight from the spool.'],
    ['cancel', 'Cancelled', 'Cancel a queued or printing job.'],
  ] as const) {
    jobs
      .command(`${name} <id>`)
      .description(description)
      .addOption(keyOption())
      .action((id: string) => setStatus(id, status));
  }

  jobs
    .command('set-status <id> <status>')
    .description('Set a job to Printing, Done or Cancelled (case-insensitive).')
    .addOption(keyOption())
    .action((id: string, status: string) => setStatus(id, toApiStatus(status)));
}

const gramsParser = (flag: string) => (text: string) => {
  const grams = parseGrams(text);
  if (grams !== null) return grams;
  throw new UsageError(`${flag} must be a number of grams such as 12.5, not "${text}".`);
};

/** `/api/v1` and --json call a printing job "Running". Both names are accepted as input. */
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

function formatPrinters(printers: readonly PrinterRow[]): string {
  if (printers.length === 0) return 'No printers found.\n';
  return formatTable(
    [
      { title: 'PRINTER', cell: ({ id }) => id },
      { title: 'COMPANY', cell: ({ company }) => company },
      { title: 'MODEL', cell: ({ model }) => model },
    ],
    printers,
  );
}

function formatSpools(filaments: readonly FilamentRow[]): string {
  if (filaments.length === 0) return 'No spools found.\n';
  return formatTable(
    [
      { title: 'SPOOL', cell: ({ id }) => id },
      { title: 'TYPE', cell: ({ type }) => type },
      { title: 'COLOR', cell: ({ color }) => color },
      { title: 'REMAINING', cell: (spool) => `${spool.remaining_weight} g`, right: true },
      { title: 'TOTAL', cell: (spool) => `${spool.total_weight} g`, right: true },
    ],
    filaments,
  );
}

export function formatJobs(jobs: readonly JobRow[]): string {
  if (jobs.length === 0) return 'No jobs found.\n';
  return formatTable(
    [
      { title: 'JOB', cell: ({ id }) => id },
      { title: 'STATUS', cell: ({ status }) => statusLabel(status) },
      { title: 'PRINTER', cell: (job) => job.printer_id },
      { title: 'SPOOL', cell: (job) => job.filament_id },
      { title: 'WEIGHT', cell: (job) => `${job.print_weight_in_grams} g`, right: true },
      { title: 'CREATED', cell: (job) => formatTime(job.created_at) },
      { title: 'COMPLETED', cell: (job) => formatTime(job.completed_at) },
      // Last, since it may be long.
      { title: 'FILE', cell: ({ filepath }) => filepath },
    ],
    jobs,
  );
}
