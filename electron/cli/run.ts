/** The `printraft` program: global options, output and exit codes. */
import { randomUUID } from 'node:crypto';
import { type Command, CommanderError } from 'commander';
import { formatAddress } from '#shared/contract/address.ts';
import { errorMessage } from '#shared/contract/error-message.ts';
import { beforeTerminator, createProgram, toUsageError, UsageError } from '../platform/flags.ts';
import { openInBrowser } from '../platform/open-browser.ts';
import { addAccessCommands } from './commands/access.ts';
import { addBackupCommands } from './commands/backup.ts';
import { addDetectorCommands } from './commands/detector.ts';
import { addFolderCommands } from './commands/folder.ts';
import { addImportExportCommands, formatFileErrors } from './commands/import-export.ts';
import { addInspectCommand } from './commands/inspect.ts';
import { addMemberCommands } from './commands/members.ts';
import { addFilamentCommands, addSpoolCommands } from './commands/filament.ts';
import { addJobCommands, withStatusLabels } from './commands/jobs.ts';
import { addLibraryCommands } from './commands/library.ts';
import { addOrderCommands } from './commands/orders.ts';
import { addPartCommands } from './commands/parts.ts';
import { addProductCommands } from './commands/products.ts';
import { addPrinterCommands } from './commands/printers.ts';
import { addPrintCommands } from './commands/prints.ts';
import { addDispatchCommands } from './commands/dispatch.ts';
import { addSettingsCommand } from './commands/settings.ts';
import { addRecoverCommand } from './commands/recover.ts';
import { addShopCommands } from './commands/shops.ts';
import { addSimulatePrinterCommand } from './commands/simulate-printer.ts';
import { addStatusCommands } from './commands/status.ts';
import { addTodayCommand } from './commands/today.ts';
import { type CliContext, keyOption } from './context.ts';
import { createAuthenticatedTransport } from './credentials.ts';
import {
  EXIT,
  CliError,
  type FileError,
  ImportError,
  type ErrorReason,
  UnknownOutcomeError,
} from './errors.ts';
import { createPrompter, runMenu } from './menu.ts';
import { createShopApi } from './api.ts';
import { escapeText, formatList, toSafeJson } from './format.ts';
import { createClient } from './client.ts';
import { readInvitation, readNewPassphrase, readNewPassword, readSecret } from './password.ts';
import { DEFAULT_HTTP, resolveTarget, type TargetFlags } from './target.ts';
import { startProgress } from './progress.ts';
import { RecordsApi } from './records-api.ts';

export type CliEnvironment = Readonly<{
  /** The arguments after the script name. */
  argv: readonly string[];
  env: Readonly<Record<string, string | undefined>>;
  stdin: NodeJS.ReadableStream & { isTTY?: boolean };
  stdout: NodeJS.WritableStream & { isTTY?: boolean };
  stderr: NodeJS.WritableStream & { isTTY?: boolean };
  /** Aborted on Ctrl-C. Cancels requests in flight. */
  interruption: AbortController;
  /** Commands that the caller runs itself if they come first. They are only listed here. */
  programs?: ReadonlyMap<string, Readonly<{ description: string }>>;
}>;

type GlobalOptions = TargetFlags & Readonly<{ json?: true; key?: string }>;

const STALE_WARNING = "The shop is read-only. Showing this workstation's copy, which may be out of date.";

const HELP_FOOTER = `
The owner's token is found automatically for workstations that you run.
For any other, set PRINTRAFT_TOKEN to an API token.

Exit codes:
  0  success
  1  rejected by the shop, or not allowed
  2  invalid command line; nothing was sent
  3  workstation unreachable or shop read-only; nothing was changed
  4  outcome unknown; the error message explains how to check or retry

In scripts, add --json.`;

/** Runs one command and prints its result or error. Resolves with the exit code. */
export async function run(environment: CliEnvironment): Promise<number> {
  try {
    await buildProgram(environment).parseAsync(environment.argv, { from: 'user' });
    return EXIT.done;
  } catch (cause) {
    if (!(cause instanceof CommanderError)) return reportError(cause, environment);
    return cause.exitCode === 0 ? EXIT.done : reportError(toUsageError(cause), environment);
  }
}

function buildProgram({ env, stdin, stdout, stderr, interruption, programs }: CliEnvironment): Command {
  const { signal } = interruption;
  const write = (text: string) => void stdout.write(text);
  const program = createProgram('printraft')
    .description('Manage a PrintRaft shop through a running workstation.')
    .version(__VERSION__, '-V, --version', 'show the version')
    .option('--http <host:port>', `workstation address (default: PRINTRAFT_HTTP, or ${DEFAULT_HTTP})`)
    .option('--data <dir>', 'use the workstation that runs in this data folder')
    .option('--json', 'print the result or error as one JSON document on stdout')
    // Parsed here so that it may precede the command. Only commands that declare it accept it.
    .addOption(keyOption().hideHelp())
    .helpCommand(false)
    .configureHelp({ showGlobalOptions: true })
    .configureOutput({ writeOut: write })
    .addHelpText('afterAll', HELP_FOOTER)
    .exitOverride();
  const globals = () => program.opts<GlobalOptions>();

  program.hook('preAction', (_, command) => {
    if (globals().key !== undefined && !command.options.some(({ long }) => long === '--key'))
      command.error("this command does not support '--key'");
    const empty = command.registeredArguments.find((_argument, n) => command.args[n] === '');
    if (empty !== undefined) command.error(`missing required argument '${empty.name()}'`);
  });

  const connect = () => {
    const { address, credentials } = resolveTarget(globals(), env);
    const newKey = () => globals().key ?? randomUUID();
    return createClient({
      transport: createAuthenticatedTransport(address, credentials),
      address: formatAddress(address),
      newKey,
      signal,
    });
  };
  const context: CliContext = {
    api: () => createShopApi(connect()),
    client: connect,
    reader: () => new RecordsApi(connect(), () => context.warn(STALE_WARNING)),
    writer: () => new RecordsApi(connect()),
    readSecret: () => readSecret(stdin, stderr, interruption),
    readInvitation: () => readInvitation(stdin, stderr, interruption),
    readNewPassword: () => readNewPassword(stdin, stderr, interruption),
    readNewPassphrase: async (ask) =>
      env.PRINTRAFT_BACKUP_PASSPHRASE || (ask ? readNewPassphrase(stdin, stderr, interruption) : undefined),
    openInBrowser: async (createLink) => !globals().json && openInBrowser(createLink, env),
    warn: (message) => void stderr.write(`printraft: ${escapeText(message)}\n`),
    progress: (label, totalBytes) => startProgress(stderr, label, totalBytes),
    isJson: () => globals().json === true,
    print: (json, text) => write(globals().json ? `${toSafeJson(json)}\n` : text),
    printList: (plural, rows, columns) => context.print(rows, formatList(plural, rows, columns)),
    printSuccess: (message, details) =>
      context.print({ success: true, ...details }, `${escapeText(message)}\n`),
  };

  program.commandsGroup('Run PrintRaft:');
  for (const [name, { description }] of programs ?? [])
    program
      .command(name)
      .description(description)
      .allowUnknownOption()
      .allowExcessArguments()
      .action(() => program.error(`the options must follow '${name}'`));

  program.commandsGroup('Records:');
  addPrinterCommands(program, context);
  addFilamentCommands(program, context);
  addSpoolCommands(program, context);
  addJobCommands(program, context);
  addOrderCommands(program, context);
  addPartCommands(program, context);
  addProductCommands(program, context);
  addPrintCommands(program, context);
  addTodayCommand(program, context);
  addLibraryCommands(program, context);
  addFolderCommands(program, context);
  addDetectorCommands(program, context);
  addImportExportCommands(program, context);
  addBackupCommands(program, context);
  addInspectCommand(program, context);
  addSimulatePrinterCommand(program, context, stdin, signal);
  program
    .command('client')
    .description('Open the interactive menu of the original Python client.')
    .addHelpText('after', '\nExit with 8, Ctrl-D or Ctrl-C. You can also pipe in answers, one per line.')
    .action(async () => {
      if (globals().json) program.error("this command does not support '--json'");
      const api = context.api();
      const prompter = createPrompter(stdin, stdout, signal, () => interruption.abort());
      await runMenu({ api, prompter, write }).finally(() => prompter.close());
    });

  program.commandsGroup('Workstations:');
  addDispatchCommands(program, context);
  addSettingsCommand(program, context);
  addStatusCommands(program, context);
  addMemberCommands(program, context);
  addShopCommands(program, context);
  addRecoverCommand(program, context);

  program.commandsGroup('Access:');
  addAccessCommands(program, context);
  return program;
}

/** Prints the error and returns its exit code. */
function reportError(cause: unknown, { argv, stdout, stderr }: CliEnvironment): number {
  const document = toErrorDocument(cause);
  // Parsing may have failed before it reached --json.
  if (beforeTerminator(argv).includes('--json')) {
    stdout.write(`${toSafeJson(document)}\n`);
  } else {
    if (cause instanceof ImportError) stderr.write(formatFileErrors(cause.file, cause.errors));
    const hint =
      cause instanceof UnknownOutcomeError
        ? ` To retry safely, run the same command with --key ${cause.key}`
        : '';
    stderr.write(`printraft: ${escapeText(withStatusLabels(document.error) + hint)}\n`);
  }
  return EXIT[document.reason];
}

/** The --json output of a failed command. Scripts rely on these fields. */
type ErrorDocument = Readonly<{
  success: false;
  error: string;
  reason: ErrorReason;
  /** The API's error code, if it sent one. */
  code?: string;
  idempotency_key?: string;
  errors?: readonly FileError[];
}>;

function toErrorDocument(cause: unknown): ErrorDocument {
  const base = { success: false, error: errorMessage(cause) } as const;
  if (cause instanceof UsageError) return { ...base, reason: 'usage' };
  if (cause instanceof UnknownOutcomeError)
    return { ...base, reason: cause.reason, idempotency_key: cause.key };
  if (cause instanceof ImportError) return { ...base, reason: cause.reason, errors: cause.errors };
  if (cause instanceof CliError) return { ...base, reason: cause.reason, code: cause.problem?.code };
  return { ...base, error: `Internal error (${base.error}).`, reason: 'fault' };
}
