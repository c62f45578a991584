/** `printraft simulate-printer`: a printer to try PrintRaft with. As a process of its own, it outlives workstations. */
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import type { Command } from 'commander';
import { formatAddress } from '../../../shared/contract/address.ts';
import { DEFAULT_KIND, MANIFESTS } from '../../../shared/drivers/manifests.ts';
import { integerParser } from '../../platform/flags.ts';
import { ownAddresses } from '../../platform/own-addresses.ts';
import type { CliContext } from '../context.ts';
import { rethrowAs } from '../files.ts';

type Options = Readonly<{ port: number; lan?: true; printSeconds: number; sample?: string }>;

/** Its only commands set the units and the feed rate, so it is harmless on a real printer. */
const sampleFile = (seconds: number) => `; A PrintRaft test file. It neither heats nor moves.
G21
G1 F1500
; filament used [mm] = 3353
; filament used [g] = 10
; estimated printing time (normal mode) = ${seconds}s
; filament_type = PLA
`;

/** @param stop ends the command */
export function addSimulatePrinterCommand(program: Command, { print }: CliContext, stop: AbortSignal): void {
  const { name } = MANIFESTS[DEFAULT_KIND];
  program
    .command('simulate-printer')
    .description(`Run a simulated ${name} printer until Ctrl-C. Needs no workstation.`)
    .option('--port <port>', 'the port to listen on', integerParser('--port', 0, 65_535), 7125)
    .option('--lan', 'let any computer on the network connect')
    .option('--print-seconds <n>', 'how long a print takes', integerParser('--print-seconds', 1, 86_400), 120)
    .option('--sample <file>', 'also create a G-code file to print, unless it exists')
    .action(async ({ port, lan, printSeconds, sample }: Options) => {
      // Loaded on demand so that the servers do not slow down other commands.
      const { startSimulatedPrinter } = await import('../../printers/simulator/simulated-printers.ts');
      const host = lan ? '0.0.0.0' : '127.0.0.1';
      const options = { host, port, secret: '', identity: `SIM-${port}`, printMs: printSeconds * 1_000 };
      const printer = await startSimulatedPrinter(DEFAULT_KIND, options).catch(
        rethrowAs('usage', `Cannot listen on port ${port}`),
      );
      try {
        if (sample !== undefined) await createSample(sample, printSeconds);
        const bound = { host, port: port || Number(new URL(printer.url).port) };
        const addresses = ownAddresses(bound, networkInterfaces()).map(formatAddress);
        print(
          { addresses },
          `A simulated printer is running. Add it in PrintRaft with:
  Connection type  ${name}
  Address          ${addresses.join(' or ') || printer.url}
  API key          none
Every print takes ${printSeconds} seconds. Press Ctrl-C to stop.\n`,
        );
        if (!stop.aborted) await once(stop, 'abort');
      } finally {
        await printer.close();
      }
    });
}

async function createSample(path: string, seconds: number): Promise<void> {
  await writeFile(path, sampleFile(seconds), { flag: 'wx' }).catch((cause: unknown) => {
    if ((cause as NodeJS.ErrnoException).code !== 'EEXIST') rethrowAs('usage', `Cannot write ${path}`)(cause);
  });
}
