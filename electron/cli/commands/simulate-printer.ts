/** `printraft simulate-printer`: a printer to try PrintRaft with. As a process of its own, it outlives workstations. */
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import { createInterface } from 'node:readline';
import { type Command, Option } from 'commander';
import { formatAddress } from '../../../shared/contract/address.ts';
import { errorMessage } from '../../../shared/contract/error-message.ts';
import { DEFAULT_KIND, DRIVER_KINDS, type DriverKind, MANIFESTS } from '../../../shared/drivers/manifests.ts';
import { integerParser, UsageError } from '../../platform/flags.ts';
import { ownAddresses } from '../../platform/own-addresses.ts';
import type { CliContext } from '../context.ts';
import { rethrowAs } from '../files.ts';
import { escapeText } from '../format.ts';
import { KINDS_HELP } from './kinds.ts';

type Options = Readonly<{
  kind: DriverKind;
  port: number;
  lan?: true;
  printSeconds: number;
  sample?: string;
}>;

/** The default kind's server runs without one. */
const SECRET = 'printraft';

/** Its only commands set the units and the feed rate, so it is harmless on a real printer. */
const sampleFile = (seconds: number) => `; A PrintRaft test file. It neither heats nor moves.
G21
G1 F1500
; filament used [mm] = 3353
; filament used [g] = 10
; estimated printing time (normal mode) = ${seconds}s
; filament_type = PLA
`;

/**
 * @param stdin gives actions, one on each line. The printer keeps running when it ends.
 * @param stop ends the command
 */
export function addSimulatePrinterCommand(
  program: Command,
  { print, warn }: CliContext,
  stdin: NodeJS.ReadableStream,
  stop: AbortSignal,
): void {
  program
    .command('simulate-printer')
    .description('Run a simulated printer until Ctrl-C. Needs no workstation.')
    .addOption(new Option('--kind <kind>', 'its connection type').choices(DRIVER_KINDS).default(DEFAULT_KIND))
    .option('--port <port>', 'the port to listen on', integerParser('--port', 0, 65_535), 7125)
    .option('--lan', `let any computer on the network connect (only with ${DEFAULT_KIND})`)
    .option('--print-seconds <n>', 'how long a print takes', integerParser('--print-seconds', 1, 86_400), 120)
    .option('--sample <file>', 'also create a G-code file to print, unless it exists')
    .addHelpText('after', KINDS_HELP)
    .action(async ({ kind, port, lan, printSeconds, sample }: Options) => {
      if (lan && kind !== DEFAULT_KIND) throw new UsageError(`--lan works only with --kind ${DEFAULT_KIND}.`);
      // Loaded on demand so that the servers do not slow down other commands.
      const { startSimulatedPrinter } = await import('../../printers/simulator/simulated-printers.ts');
      const { ACTIONS_HELP, performAction } = await import('../../printers/simulator/actions.ts');
      const host = lan ? '0.0.0.0' : '127.0.0.1';
      const secret = kind === DEFAULT_KIND || !MANIFESTS[kind].fields.secret ? '' : SECRET;
      // On the same port, it is the same printer after a restart.
      const identity = port === 0 ? {} : { identity: `SIM-${port}` };
      const options = { host, port, secret, ...identity, printMs: printSeconds * 1_000 };
      const running = await startSimulatedPrinter(kind, options).catch(
        rethrowAs('usage', `Cannot listen on port ${port}`),
      );
      try {
        if (sample !== undefined) await createSample(sample, printSeconds);
        const bound = { host, port: port || Number(new URL(running.url).port) };
        const addresses =
          kind === DEFAULT_KIND ? ownAddresses(bound, networkInterfaces()).map(formatAddress) : [running.url];
        print(
          { addresses, secret },
          `A simulated printer is running. Add it in PrintRaft with:
  Connection type  ${MANIFESTS[kind].name}
  Address          ${addresses.join(' or ') || running.url}
  Key              ${secret || 'none'}
To make it fail, or to put it right, type one of these:
${ACTIONS_HELP}
Every print takes ${printSeconds} seconds. Press Ctrl-C to stop.\n`,
        );
        createInterface({ input: stdin, signal: stop }).on('line', (line) => {
          if (line.trim() === '') return;
          try {
            const result = performAction(running.printer, line.trim().split(/\s+/));
            print({ result }, `${result.split('\n').map(escapeText).join('\n')}\n`);
          } catch (cause) {
            warn(errorMessage(cause));
          }
        });
        if (!stop.aborted) await once(stop, 'abort');
      } finally {
        await running.close();
      }
    });
}

async function createSample(path: string, seconds: number): Promise<void> {
  await writeFile(path, sampleFile(seconds), { flag: 'wx' }).catch((cause: unknown) => {
    if ((cause as NodeJS.ErrnoException).code !== 'EEXIST') rethrowAs('usage', `Cannot write ${path}`)(cause);
  });
}
