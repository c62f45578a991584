/**
 * The interactive menu of the original Python client. Its entries, prompts and their order are unchanged, so that
 * scripts written for that client still work.
 */
import { createInterface } from 'node:readline/promises';
import type { FilamentRow, JobRow, PrinterRow } from '#shared/contract/v1.ts';
import { MATERIALS } from '#shared/domain/model.ts';
import type { ShopApi } from './api.ts';
import { CliError, UnknownOutcomeError } from './errors.ts';
import { parseGrams, escapeText } from './format.ts';

type MenuContext = Readonly<{ api: ShopApi; prompter: Prompter; write: (text: string) => void }>;

class EndOfInputError extends Error {
  override readonly name = 'EndOfInputError';
}

/** The user left a field empty at a terminal. */
class FormCancelledError extends Error {
  override readonly name = 'FormCancelledError';
}

type Entry = Readonly<{ title: string; run: (menu: MenuContext) => Promise<void> }>;

const ENTRIES: readonly Entry[] = [
  { title: 'POST Printer (Create new printer)', run: addPrinter },
  { title: 'GET Printers (List all printers)', run: listPrinters },
  { title: 'POST Filament (Create new filament)', run: addFilament },
  { title: 'GET Filaments (List all filaments)', run: listFilaments },
  { title: 'POST Print Job (Create new print job)', run: addJob },
  { title: 'GET Print Jobs (List all jobs)', run: listJobs },
  { title: 'Update Print Job Status', run: updateJobStatus },
];
const EXIT = ENTRIES.length + 1;

const MENU = [
  '=== 3D Printer Cluster Management ===',
  ...ENTRIES.map(({ title }, n) => `${n + 1}. ${title}`),
  `${EXIT}. Exit`,
  '\n',
].join('\n');

/** Runs until Exit or the end of input. Rejects only on an internal error. */
export async function runMenu(menu: MenuContext): Promise<void> {
  const { write } = menu;
  try {
    for (;;) {
      write(MENU);
      const choice = await ask(menu, `Enter your choice (1-${EXIT}): `);
      write('\n');
      if (choice === String(EXIT)) break;
      const entry = /^\d$/.test(choice) ? ENTRIES[Number(choice) - 1] : undefined;
      if (entry === undefined)
        write(`There is no choice "${escapeText(choice)}": enter a number from 1 to ${EXIT}.\n`);
      else await runEntry(entry, menu);
      write('\n');
    }
  } catch (cause) {
    if (!(cause instanceof EndOfInputError)) throw cause;
  }
  write('\nGoodbye!\n');
}

async function runEntry({ run }: Entry, menu: MenuContext): Promise<void> {
  try {
    await run(menu);
  } catch (cause) {
    if (cause instanceof FormCancelledError) respond(menu, `Error: ${REQUIRED}`);
    else if (cause instanceof CliError) respond(menu, formatError(cause));
    else throw cause;
  }
}

const DONE = 'Operation completed successfully';
const TYPES = MATERIALS.join(', ');

async function addPrinter(menu: MenuContext): Promise<void> {
  const id = await askField(menu, 'Enter Printer ID: ');
  const company = await askField(menu, 'Enter Printer Company: ');
  const model = await askField(menu, 'Enter Printer Model: ');
  await submit(menu, [id, company, model], [], () => menu.api.addPrinter({ id, company, model }));
}

async function addFilament(menu: MenuContext): Promise<void> {
  const id = await askField(menu, 'Enter Filament ID: ');
  menu.write(`\nValid filament types: ${TYPES}\n`);
  const type = await askField(menu, 'Enter Filament Type: ', validateType);
  const color = await askField(menu, 'Enter Color: ');
  const weight = await askField(menu, 'Enter Weight (g): ', validateWeight);
  const total = parseGrams(weight) ?? 0;
  await submit(menu, [id, type, color, weight], [validateType(type), validateWeight(weight)], () =>
    menu.api.addFilament({ id, type: type.toUpperCase(), color, total, remaining: total }),
  );
}

async function addJob(menu: MenuContext): Promise<void> {
  await showPrinterChoices(menu);
  await showFilamentChoices(menu);
  menu.write('\n');
  const id = await askField(menu, 'Enter Job ID: ');
  const printer = await askField(menu, 'Enter Printer ID: ');
  const filament = await askField(menu, 'Enter Filament ID: ');
  const file = await askField(menu, 'Enter G-code File Path: ');
  const weight = await askField(menu, 'Enter Print Weight (g): ', validateWeight);
  await submit(menu, [id, printer, filament, file, weight], [validateWeight(weight)], () =>
    menu.api.addJob({ id, printer, filament, file, weight: parseGrams(weight) ?? 0 }),
  );
}

async function updateJobStatus(menu: MenuContext): Promise<void> {
  await showJobChoices(menu);
  menu.write('\n');
  const id = await askField(menu, 'Enter Job ID: ');
  menu.write('\nValid transitions:\n- Queued → Running\n- Running → Done\n- Queued/Running → Cancelled\n');
  const status = await askField(menu, 'Enter New Status: ');
  await submit(menu, [id, status], [], () => menu.api.setJobStatus(id, status));
}

/** Sends the form unless a field is empty or invalid. Rejects with CliError if the request fails. */
async function submit(
  menu: MenuContext,
  fields: readonly string[],
  errors: readonly (string | null)[],
  request: () => Promise<void>,
): Promise<void> {
  const required = fields.includes('') ? REQUIRED : null;
  for (const error of [required, ...errors]) {
    if (error === null) continue;
    respond(menu, `Error: ${error}`);
    return;
  }
  await request();
  respond(menu, DONE);
}

function validateType(type: string): string | null {
  const isKnown = (MATERIALS as readonly string[]).includes(type.toUpperCase());
  return isKnown ? null : `Filament type must be one of: ${TYPES}.`;
}

function validateWeight(weight: string): string | null {
  return parseGrams(weight) === null ? 'Weight must be a number of grams such as 12.5.' : null;
}

async function listPrinters({ api, write }: MenuContext): Promise<void> {
  const printers = await api.printers();
  write(
    formatRecords('All Printers', 'No printers found', printers, ({ id, company, model }: PrinterRow) => [
      `Printer ID: ${id}`,
      `Company: ${company}`,
      `Model: ${model}`,
    ]),
  );
}

async function listFilaments({ api, write }: MenuContext): Promise<void> {
  const filaments = await api.filaments();
  write(
    formatRecords('All Filaments', 'No filaments found', filaments, (spool: FilamentRow) => [
      `Filament ID: ${spool.id}`,
      `Type: ${spool.type}`,
      `Color: ${spool.color}`,
      `Remaining Weight: ${spool.remaining_weight}g`,
    ]),
  );
}

async function listJobs({ api, write }: MenuContext): Promise<void> {
  const jobs = await api.jobs();
  write(
    formatRecords('All Print Jobs', 'No jobs found', jobs, (job: JobRow) => [
      `Job ID: ${job.id}`,
      `Printer: ${job.printer_id}`,
      `Filament: ${job.filament_id}`,
      `Status: ${job.status}`,
      `Print Weight: ${job.print_weight_in_grams}g`,
    ]),
  );
}

async function showPrinterChoices(menu: MenuContext): Promise<void> {
  await showChoices(
    menu,
    'Available Printers',
    menu.api.printers,
    ({ id, model }) => `ID: ${id}, Model: ${model}`,
  );
}

async function showFilamentChoices(menu: MenuContext): Promise<void> {
  await showChoices(
    menu,
    'Available Filaments',
    menu.api.filaments,
    (spool) =>
      `ID: ${spool.id}, Type: ${spool.type}, Color: ${spool.color}, Remaining: ${spool.remaining_weight}g`,
  );
}

async function showJobChoices(menu: MenuContext): Promise<void> {
  await showChoices(
    menu,
    'Current Jobs',
    () => menu.api.jobs(),
    ({ id, status, printer_id: printer }) => `ID: ${id}, Status: ${status}, Printer: ${printer}`,
  );
}

/** The form continues if the list fails to load, because piped scripts expect the same questions every time. */
async function showChoices<Row>(
  { write }: MenuContext,
  title: string,
  list: () => Promise<readonly Row[]>,
  format: (row: Row) => string,
): Promise<void> {
  try {
    const rows = await list();
    write(`\n${title}:\n${rows.map((row) => `${escapeText(format(row))}\n`).join('')}`);
  } catch (cause) {
    if (!(cause instanceof CliError)) throw cause;
    write(`\n${title}: ${formatError(cause)}\n`);
  }
}

function formatRecords<Row>(
  title: string,
  none: string,
  rows: readonly Row[],
  format: (row: Row) => readonly string[],
): string {
  const text = rows.map((row) => `${format(row).map(escapeText).join('\n')}\n\n`).join('');
  return `\n=== ${title} ===\n${rows.length === 0 ? `${none}\n` : text}`;
}

/** Resolves with the next line, trimmed. Rejects with EndOfInputError. */
async function ask({ prompter, write }: MenuContext, question: string): Promise<string> {
  const answer = await prompter.ask(question);
  if (answer === null) throw new EndOfInputError();
  // A terminal echoes the newline; a pipe does not.
  if (!prompter.interactive) write('\n');
  return answer.trim();
}

/**
 * At a terminal, asks until `validate` returns null, and an empty answer cancels the form. From a pipe, asks only
 * once, so that answers stay aligned with questions. Rejects with EndOfInputError or FormCancelledError.
 */
async function askField(
  menu: MenuContext,
  question: string,
  validate: (answer: string) => string | null = () => null,
): Promise<string> {
  for (;;) {
    const answer = await ask(menu, question);
    if (!menu.prompter.interactive) return answer;
    if (answer === '') throw new FormCancelledError();
    const error = validate(answer);
    if (error === null) return answer;
    menu.write(`${error} (Press Enter to cancel.)\n`);
  }
}

const REQUIRED = 'All fields are required.';

function respond({ write }: MenuContext, response: string): void {
  write(`\nResponse: ${response}\n`);
}

function formatError(failure: CliError): string {
  const hint = failure instanceof UnknownOutcomeError ? ' Check the list before trying again.' : '';
  return `Error: ${escapeText(failure.message)}${hint}`;
}

export type Prompter = Readonly<{
  /** True for a terminal, false for a pipe. */
  interactive: boolean;
  /** Resolves with the next line, or null at the end of input. */
  ask: (question: string) => Promise<string | null>;
  close: () => void;
}>;

/**
 * Reads answers line by line from a terminal or pipe.
 * @param signal ends the input
 * @param interrupt called on Ctrl-C, which raises no SIGINT while readline has the terminal in raw mode
 */
export function createPrompter(
  input: NodeJS.ReadableStream & { isTTY?: boolean },
  output: NodeJS.WritableStream & { isTTY?: boolean },
  signal: AbortSignal,
  interrupt: () => void,
): Prompter {
  const interactive = input.isTTY === true && output.isTTY === true;
  const reader = createInterface({ input, output, terminal: interactive });
  reader.on('SIGINT', interrupt);
  signal.addEventListener('abort', () => reader.close(), { once: true });
  // Start iterating now, or lines that arrive before the first prompt are lost.
  const lines = reader[Symbol.asyncIterator]();
  let isClosed = false;
  reader.once('close', () => (isClosed = true));
  return {
    interactive,
    ask: async (question) => {
      if (signal.aborted) return null;
      reader.setPrompt(question);
      // A pipe can end before its lines are consumed, and Node 24 refuses to prompt after that.
      if (isClosed) output.write(question);
      else reader.prompt();
      const next = await lines.next();
      return next.done === true ? null : next.value;
    },
    close: () => reader.close(),
  };
}
