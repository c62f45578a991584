/** The command line of `npm run demo` and `printraft demo`. */
import { join } from 'node:path';
import { Option } from 'commander';
import { cacheDirectory } from '../../platform/cache-directory.ts';
import { createProgram, integerParser, UsageError } from '../../platform/flags.ts';
import { type Invocation, readInvocation } from '../../platform/invocation.ts';
import { ACTIONS_HELP } from '../../printers/simulator/actions.ts';

export type DemoOptions = Readonly<{
  empty: boolean;
  farm: boolean;
  fresh: boolean;
  /** How many a new shop has. */
  workstations: number;
  only: number | null;
  /** A workstation's number, or the printer whose owner is meant. */
  kill: string | null;
  /** A simulated printer, an action and its parameters. */
  printer: readonly string[] | null;
  printSeconds: number;
  /** The first workstation's ports. The others use the ports that follow. */
  ports: Readonly<{ http: number; peer: number }>;
}>;

const DEFAULT_PORTS = '5100,7100';
const WORKSTATIONS = 3;
export const DEFAULT_PRINT_SECONDS = 90;

/** An installed demo has one folder for the user, so that `--kill` finds it from any terminal. */
export const demoFolder = ({ isInstalled }: Invocation): string =>
  isInstalled ? join(cacheDirectory(), 'demo') : '.demo';

const helpFooter = (folder: string) => `
Actions for --printer, as in --printer Voron-24 runout:
${ACTIONS_HELP}

Data is stored in ${folder}, in the folders 1, 2, 3 and farm.
Each running workstation writes its process ID to printraft.pid in its folder.

The web UI uses ports 5100-5102, and the workstations connect on 7100-7102.
Set PRINTRAFT_DEMO_PORTS=HTTP,LINK to choose the first ports for a new shop.`;

/** @throws UsageError */
export function parseDemoOptions(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>> = {},
): DemoOptions {
  const invocation = readInvocation('demo', argv);
  const {
    empty = false,
    farm = false,
    fresh = false,
    workstations = WORKSTATIONS,
    only = null,
    kill = null,
    printer = null,
    printSeconds = DEFAULT_PRINT_SECONDS,
  } = createProgram(invocation.command)
    .description('Run a demo shop with three workstations and simulated printers. Press Ctrl-C to stop.')
    .option('--empty', 'do not add sample data or printers to a new shop')
    .addOption(new Option('--farm', 'run a new farm of 40 printers and 500 jobs instead').conflicts('empty'))
    .option('--fresh', 'delete the demo shop and create a new one')
    .option(
      '--workstations <n>',
      `how many workstations a new shop has (default: ${WORKSTATIONS})`,
      integerParser('--workstations', 1, WORKSTATIONS),
    )
    .addOption(
      new Option('--only <n>', 'restart only workstation 1, 2 or 3')
        .argParser(integerParser('--only', 1, WORKSTATIONS))
        .conflicts('fresh'),
    )
    .addOption(
      new Option(
        '--kill <n|printer>',
        'crash workstation 1, 2 or 3, or the one that controls a printer',
      ).conflicts(['fresh', 'empty', 'only']),
    )
    .addOption(
      new Option(
        '--printer <name-and-action...>',
        'make a simulated printer fail, or put it right',
      ).conflicts(['fresh', 'empty', 'only', 'kill']),
    )
    .option(
      '--print-seconds <n>',
      `how long a simulated print takes (default: ${DEFAULT_PRINT_SECONDS})`,
      integerParser('--print-seconds', 1, 86_400),
    )
    .addHelpText('after', helpFooter(demoFolder(invocation)))
    .parse(invocation.args, { from: 'user' })
    .opts<Partial<DemoOptions>>();
  const ports = parsePorts(env.PRINTRAFT_DEMO_PORTS);
  return { empty, farm, fresh, workstations, only, kill, printer, printSeconds, ports };
}

function parsePorts(given: string | undefined): DemoOptions['ports'] {
  const match = /^(\d{1,5}),(\d{1,5})$/.exec(given === undefined || given === '' ? DEFAULT_PORTS : given);
  const http = Number(match?.[1]);
  const peer = Number(match?.[2]);
  const isValid = (port: number) => port >= 1 && port + WORKSTATIONS - 1 <= 65_535;
  if (!isValid(http) || !isValid(peer) || Math.abs(http - peer) < WORKSTATIONS) {
    throw new UsageError('PRINTRAFT_DEMO_PORTS must be two ports at least 3 apart, such as 25100,27100.');
  }
  return { http, peer };
}
