/** `printraft simulate-printer`: a printer to try PrintRaft with. As a process of its own, it outlives workstations. */
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import { createInterface } from 'node:readline';
import { type Command, Option } from 'commander';
import { formatAddress } from '#shared/contract/address.ts';
import { errorMessage } from '#shared/contract/error-message.ts';
import { DEFAULT_KIND, DRIVER_KINDS, type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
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
  model?: string;
  slots?: number;
  camera?: true;
  printSeconds: number;
  sample?: string;
}>;

/** The default kind's server runs without one. */
const SECRET = 'printraft';

/** Of the spools, from slot 1. */
const COLOURS = ['#ffffff', '#000000', '#ff0000', '#0000ff'];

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
    .option('--model <model>', 'the model that it reports, such as "K2 Plus"')
    .option(
      '--slots <n>',
      'load this many spools of PLA; with several, it has a changer',
      integerParser('--slots', 1, COLOURS.length),
    )
    .option('--camera', 'give it a camera, if its kind can have one')
    .option('--print-seconds <n>', 'how long a print takes', integerParser('--print-seconds', 1, 86_400), 120)
    .option('--sample <file>', 'also create a G-code file to print, unless it exists')
    .addHelpText('after', KINDS_HELP)
    .action(async (options: Options) => {
      const { kind, port, lan, printSeconds, sample } = options;
      if (lan && kind !== DEFAULT_KIND) throw new UsageError(`--lan works only with --kind ${DEFAULT_KIND}.`);
      const { ACTIONS_HELP, performAction } = await import('../../printers/simulator/actions.ts');
      const host = lan ? '0.0.0.0' : '127.0.0.1';
      const running = await startPrinter(options, host);
      const { secret } = running;
      try {
        if (sample !== undefined) await createSample(sample, printSeconds);
        const bound = { host, port: port || Number(new URL(running.url).port) };
        const addresses =
          kind === DEFAULT_KIND ? ownAddresses(bound, networkInterfaces()).map(formatAddress) : [running.url];
        print(
          { addresses, secret },
          `A simulated printer is running. Add it in PrintRaft with:
  Brand    ${MANIFESTS[kind].name}
  Address  ${addresses.join(' or ') || running.url}
  Key      ${secret || 'none'}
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

async function startPrinter(options: Options, host: string) {
  const { kind, port, model, slots = 0, printSeconds } = options;
  // Loaded on demand so that the servers do not slow down other commands.
  const { startSimulatedPrinter } = await import('../../printers/simulator/simulated-printers.ts');
  const { SimulatedPrinter, newSpool } = await import('../../printers/simulator/printer.ts');
  const { cameraPicture } = await import('../../printers/simulator/camera.ts');
  const printer = new SimulatedPrinter({ printMs: printSeconds * 1_000 }, Date.now());
  COLOURS.slice(0, slots).forEach((colour, n) => printer.load(n + 1, newSpool('PLA', colour)));
  const picture = () =>
    cameraPicture(printer, printer.lastSpool(printer.currentSlot)?.colourHex ?? '#ffffff');
  const camera = options.camera && picture;
  const secret = kind === DEFAULT_KIND || !MANIFESTS[kind].fields.secret ? '' : SECRET;
  // On the same port, it is the same printer after a restart.
  const identity = port === 0 ? {} : { identity: `SIM-${port}` };
  return startSimulatedPrinter(kind, { printer, host, port, secret, model, camera, ...identity }).catch(
    (cause: unknown) => {
      // A simulator refuses a model that it does not know.
      if (model !== undefined && (cause as NodeJS.ErrnoException).code === undefined)
        throw new UsageError(errorMessage(cause));
      return rethrowAs('usage', `Cannot listen on port ${port}`)(cause);
    },
  );
}

async function createSample(path: string, seconds: number): Promise<void> {
  await writeFile(path, sampleFile(seconds), { flag: 'wx' }).catch((cause: unknown) => {
    if ((cause as NodeJS.ErrnoException).code !== 'EEXIST') rethrowAs('usage', `Cannot write ${path}`)(cause);
  });
}
