/** The `printers` commands for connected printers. */
import { setTimeout as delay } from 'node:timers/promises';
import { Argument, type Command, InvalidArgumentError } from 'commander';
import { z } from 'zod';
import { type ControlAction, CONTROLS } from '#shared/contract/controls.ts';
import { CONTROL_ACTIONS, PrintObjects } from '#shared/contract/printer-control.ts';
import {
  formatBusyWith,
  formatPrinterFault,
  formatPrinterProblem,
  formatReportedProblems,
} from '#shared/contract/printer-messages.ts';
import { PrinterStatus } from '#shared/contract/printer-status.ts';
import {
  DEFAULT_RECORDING_SECONDS,
  RECORDING_FILE_NAME,
  RecordingStatus,
} from '#shared/contract/recordings.ts';
import { Job, Print, Printer } from '#shared/contract/v2.ts';
import { DRIVER_KINDS, type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { optionFor, resolveStartOptions } from '#shared/drivers/start-options.ts';
import { printName, runName } from '#shared/domain/prints/names.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { CliContext } from '../context.ts';
import { actionsOn, PRINTER } from '../declare.ts';
import { CliError } from '../errors.ts';
import { writeExportFile } from '../files.ts';
import { formatList, NONE } from '../format.ts';
import type { RecordsApi } from '../records-api.ts';
import { KINDS_HELP, notesOn } from './kinds.ts';
import { addPlugCommands } from './plugs.ts';

type ConnectOptions = Readonly<{ askSecret?: true; serial?: string; cameraUrl?: string; retrust?: true }>;
type RecordOptions = Readonly<{ seconds: string; out: string; stop?: true }>;

const RECORDING_POLL_MS = 500;

const pathOf = (id: string, endpoint: string) => `/api/v2/printers/${encodeURIComponent(id)}/${endpoint}`;

const saveConnection = ({ client }: CliContext, id: string, body: object) =>
  client().writeWithoutRetry({
    method: 'PUT',
    path: pathOf(id, 'connection'),
    body,
    schema: z.object({ entity: Printer }),
    hint: 'It is safe to run the command again.',
  });

export function addConnectionCommands(printers: Command, context: CliContext): void {
  const { writer, readSecret, printSuccess, warn } = context;
  printers
    .command('connect <printer>')
    .addArgument(new Argument('<kind>', 'kind of printer').choices(DRIVER_KINDS))
    .argument('<address>', 'host name, IP address or URL')
    .description('Connect a printer, or change its address.')
    .option('--ask-secret', 'ask for the API key, password or access code, or read it from stdin')
    .option('--serial <serial>', 'serial number, for the kinds that take one')
    .option('--camera-url <url>', 'snapshot, MJPEG or RTSP URL')
    .option('--retrust', 'accept a printer whose identity or certificate has changed')
    .addHelpText('after', KINDS_HELP)
    .action(
      async (printer: string, kind: DriverKind, url: string, { askSecret, ...options }: ConnectOptions) => {
        const { id, name } = await writer().findPrinter(printer);
        const body = { kind, url, ...options, ...(askSecret && { secret: await readSecret() }) };
        const { entity } = await saveConnection(context, id, body);
        const next = entity.state === NEEDS_CLEARING ? ' Check its plate, then run "printers clear".' : '';
        printSuccess(`Saved the connection to ${name}.${next}`, { id });
        for (const note of notesOn(kind)) warn(note);
      },
    );

  addOptionsCommand(printers, context);
  addPlugCommands(printers, context);

  const action = actionsOn(printers, context, PRINTER);
  action('printer.disconnect', { message: ({ name }) => `Disconnected ${name}.` });

  printers
    .command('status [printer]')
    .description('Show the live status of one printer, or of all connected ones.')
    .action((printer: string | undefined) => printStatus(context, printer));

  printers
    .command('record <printer>')
    .description("Save a few minutes of a printer's traffic, without keys, addresses or names.")
    .option('--seconds <seconds>', 'how long to record, up to 600', String(DEFAULT_RECORDING_SECONDS))
    .option('--out <file>', 'where to save it', RECORDING_FILE_NAME)
    .option('--stop', 'finish and save the recording that was already started')
    .action((printer: string, options: RecordOptions) => record(context, printer, options));

  printers
    .command('objects <printer>')
    .description('List the objects of the current print.')
    .action((printer: string) => printObjects(context, printer));

  for (const control of CONTROL_ACTIONS) addControlCommand(printers, context, control);
}

type OptionChanges = Readonly<Record<string, string | null>>;

function parseChange(text: string, earlier: OptionChanges | undefined): OptionChanges {
  const [, name, choice] = /^(\w+)=(\w+)$/.exec(text) ?? [];
  if (name === undefined || choice === undefined) throw new InvalidArgumentError('Write OPTION=CHOICE.');
  return { ...earlier, [name]: choice === 'default' ? null : choice };
}

function addOptionsCommand(printers: Command, context: CliContext): void {
  printers
    .command('options <printer>')
    .argument('[changes...]', 'OPTION=CHOICE, or OPTION=default', parseChange)
    .description('Show or change what a printer does at the start of each print.')
    .action(async (reference: string, changes: OptionChanges | []) => {
      const isChange = !Array.isArray(changes);
      let printer = await (isChange ? context.writer() : context.reader()).findPrinter(reference);
      if (printer.connection === null) throw new CliError('refused', `${printer.name} is not connected.`);
      const { kind, url } = printer.connection;
      if (isChange)
        printer = (await saveConnection(context, printer.id, { kind, url, startOptions: changes })).entity;
      const known = DRIVER_KINDS.find((candidate) => candidate === kind);
      const options = (known && MANIFESTS[known].startOptions) ?? {};
      const inEffect = resolveStartOptions(options, printer.model, printer.connection?.startOptions);
      const rows = Object.entries(options).map(([name, option]) => ({
        name,
        choice: inEffect[name] ?? NONE,
        ...optionFor(option, printer.model),
      }));
      context.printList('start options', rows, {
        OPTION: 'name',
        CHOICE: 'choice',
        DEFAULT: 'default',
        CHOICES: 'choices',
      });
    });
}

const SWITCHES = new Map([
  ['on', true],
  ['yes', true],
  ['off', false],
  ['no', false],
]);

/** A value that cannot be read becomes null, which the workstation refuses. */
function parseValue(schema: z.ZodType, given: string | string[] | undefined): unknown {
  if (typeof given !== 'string') return given;
  if (schema.safeParse(true).success) return SWITCHES.get(given) ?? null;
  // `Number` would read an empty argument as zero.
  return given.trim() === '' ? null : Number(given);
}

/** The control's parameters follow the printer, as arguments. The workstation validates them. */
function addControlCommand(
  printers: Command,
  { client, reader, printSuccess }: CliContext,
  action: ControlAction,
): void {
  const { summary, params = {} } = CONTROLS[action];
  const fields = Object.entries(params);
  const usage = fields.map(([name, schema]) => {
    if (schema instanceof z.ZodArray) return `<${name}...>`;
    return schema.safeParse(undefined).success ? `[${name}]` : `<${name}>`;
  });
  printers
    .command([action, '<printer>', ...usage].join(' '))
    .description(summary)
    .action(async (printer: string, ...values: (string | string[] | undefined)[]) => {
      // These must also work while the shop is read-only.
      const { id, name } = await reader().findPrinter(printer);
      await client().writeWithoutRetry({
        method: 'POST',
        path: pathOf(id, action),
        body: Object.fromEntries(fields.map(([key, schema], n) => [key, parseValue(schema, values[n])])),
        schema: z.undefined(),
        hint: 'Check with "printers status".',
      });
      printSuccess(`Told ${name} to ${action.replaceAll('-', ' ')}.`, { id });
    });
}

async function printObjects({ client, reader, printList }: CliContext, printer: string): Promise<void> {
  const { id } = await reader().findPrinter(printer);
  const { objects } = await client().read(pathOf(id, 'objects'), PrintObjects);
  const { skipped } = await client().read(pathOf(id, 'status'), PrinterStatus);
  const rows = objects.map((object) => ({ ...object, skipped: skipped.includes(object.id) }));
  printList('objects', rows, {
    ID: 'id',
    NAME: 'name',
    SKIPPED: (row) => (row.skipped ? 'yes' : NONE),
  });
}

async function record(
  { client, reader, warn, printSuccess }: CliContext,
  printer: string,
  { seconds, out, stop }: RecordOptions,
): Promise<void> {
  const path = pathOf((await reader().findPrinter(printer)).id, 'recording');
  const bytes = await writeExportFile(out, async () => {
    let status = await client().writeWithoutRetry({
      method: 'POST',
      path: stop ? `${path}/stop` : path,
      body: stop ? {} : { seconds: Number(seconds) },
      schema: RecordingStatus,
      hint: 'It is safe to run the command again.',
    });
    if (status.state === 'recording')
      warn(
        `Recording for ${status.remainingSeconds} s. To finish early, interrupt this and run it with --stop.`,
      );
    while (status.state === 'recording') {
      await delay(RECORDING_POLL_MS);
      status = await client().read(path, RecordingStatus);
    }
    return client().text(`${path}/file`, '{');
  });
  printSuccess(`Saved ${out}.`, { file: out, bytes });
}

async function printStatus({ client, reader, print }: CliContext, only: string | undefined): Promise<void> {
  const shop = reader();
  const statuses =
    only === undefined
      ? await shop.unpaged('printer-statuses', PrinterStatus)
      : [await client().read(pathOf((await shop.findPrinter(only)).id, 'status'), PrinterStatus)];
  const printers = await shop.table('printers', Printer);
  const rows = [];
  for (const status of statuses) {
    const printer = printers.get(status.printer);
    if (printer === undefined) continue;
    const shown = await reportedPrint(shop, printer, status);
    const job = shown?.job ? await shop.get('jobs', Job, shown.job) : undefined;
    rows.push({
      ...status,
      name: printer.name,
      printing: (shown && printName(shown, job)) || (status.file && runName(status.file)),
      notes: formatNotes(printer, printer.print === null ? null : shown?.attempt, status),
    });
  }
  print(
    only === undefined ? statuses : statuses[0],
    formatList('connected printers', rows, {
      NAME: 'name',
      STATE: ({ state, stale, plug }) => (plug?.on === false ? 'off' : stale ? `${state} (stale)` : state),
      PROGRESS: ({ progress }) => (progress === null ? NONE : `${Math.round(progress * 100)}%`),
      LEFT: ({ remainingSeconds: left }) => (left ? ENGLISH.duration(left * 1_000) : NONE),
      PRINT: 'printing',
      NOTES: ({ notes }) => notes || NONE,
    }),
  );
}

/** The running print, or the last one while the printer still names its file. One started at the printer may have no record. */
async function reportedPrint(
  shop: RecordsApi,
  { id, print, connection }: z.output<typeof Printer>,
  { file }: PrinterStatus,
) {
  if (print !== null) return shop.get('prints', Print, print);
  const [latest] = file ? await shop.list('prints', Print, { printer: id }, 1) : [];
  return latest?.id === (connection?.external?.print ?? connection?.lastPrint) ? latest : undefined;
}

function formatNotes(
  { connection }: z.output<typeof Printer>,
  attempt: z.output<typeof Print>['attempt'] | undefined,
  status: PrinterStatus,
): string {
  const { busyWith, faults } = status;
  const notes = [
    ...(connection?.plug?.shutdown ? [] : formatReportedProblems(ENGLISH, status)),
    ...[connection?.failure, attempt?.reason, status.plug?.problem].flatMap((problem) =>
      problem ? formatPrinterProblem(ENGLISH, problem) : [],
    ),
    ...(busyWith === null ? [] : [formatBusyWith(ENGLISH, busyWith)]),
    ...faults.map((fault) => formatPrinterFault(ENGLISH, fault)),
  ];
  return distinct(notes).join(' ');
}
