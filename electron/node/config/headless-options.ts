/** The command lines of `npm run node` and `npm start`. */
import { type Command, Option } from 'commander';
import { z } from 'zod';
import { createProgram, parseAddress, UsageError } from '../../platform/flags.ts';
import { readInvocation } from '../../platform/invocation.ts';
import { type LanAddress, parseLanAddress } from './lan-address.ts';
import type { Address } from '../../cluster/transport/types.ts';
import { parseInvitation } from '../../cluster/membership/joining/invitation.ts';

/** The options that were passed. Defaults are applied at startup, because some come from the data directory. */
export type Options = Readonly<{
  data?: string;
  http?: Address;
  link?: Address;
  lanHttp?: LanAddress;
  /** False with `--no-auth`. */
  auth?: boolean;
  name?: string;
  /** The paths of slicers. */
  slicer?: readonly string[];
  /** The path of OpenSCAD. */
  openscad?: string;
  /** The name of the shop to create. */
  create?: string;
  /** An invitation. */
  join?: string;
  /** The path of a key file. */
  key?: string;
  /** The path of a cluster file. Always set together with `node`. */
  cluster?: string;
  node?: string;
  /** The path of a backup. */
  restore?: string;
  withoutSecrets?: boolean;
}>;

function workstationProgram(name: string): Command {
  return createProgram(name)
    .option('--data <dir>', 'data folder (default: PRINTRAFT_DATA, or your application data folder)')
    .option('--http <host:port>', 'address of the web UI and REST API (default: 127.0.0.1:5100)', (text) =>
      parseAddress('--http', text),
    )
    .option(
      '--lan-http <[host:]port>',
      'serve HTTPS to other devices at this address (default: PRINTRAFT_LAN_HTTP, or as set in Settings)',
      (text) => parseLanAddress('--lan-http', text),
    )
    .option('--no-auth', 'let every user of this computer in without signing in; for throwaway data only')
    .option(
      '--link <host:port>',
      'address to listen on for other workstations; use 127.0.0.1 to stay off the network (default: 0.0.0.0:7100, or the next free port)',
      (text) => parseAddress('--link', text),
    )
    .option(
      '--name <name>',
      'workstation name to use when creating or joining a shop (default: the computer name)',
      (text) => parseName('--name', text),
    )
    .addOption(
      new Option('--slicer <path>', 'PrusaSlicer, OrcaSlicer or Bambu Studio; repeatable')
        .default([], 'on the PATH, or where it is installed')
        .argParser((path, earlier: readonly string[]) => [...earlier, path]),
    )
    .option('--openscad <path>', 'OpenSCAD, for templates (default: on the PATH, or where it is installed)')
    .addOption(
      new Option('--create <shop>', 'create a shop with this name')
        .argParser((text) => parseName('--create', text))
        .conflicts(['join', 'key']),
    )
    .addOption(
      new Option('--join <invitation>', 'join a shop with an invitation from "printraft invite"').conflicts(
        'key',
      ),
    )
    .option(
      '--key <file>',
      'join a shop with a key file from "printraft shop-key" (default: shop.key in the data folder, if present)',
    )
    .action(validate);
}

/** The options of `npm run node`. The desktop app accepts them too. */
export function nodeProgram(): Command {
  return workstationProgram(process.env.npm_lifecycle_event === 'node' ? 'npm run node --' : 'printraft-node')
    .description('Run a PrintRaft workstation without a window. Press Ctrl-C to stop.')
    .addOption(
      new Option('--cluster <file>', 'create or resume the shop described in a cluster file').conflicts([
        'create',
        'join',
        'key',
        'name',
      ]),
    )
    .option('--node <id>', "this workstation's ID in the cluster file")
    .addOption(
      new Option(
        '--restore <file>',
        'restore a backup into a data folder without a shop; asks for its passphrase unless PRINTRAFT_BACKUP_PASSPHRASE is set',
      ).conflicts(['create', 'join', 'key', 'cluster']),
    )
    .option(
      '--without-secrets',
      'restore without printer keys; a backup of an earlier release then needs no passphrase',
    )
    .addHelpText(
      'after',
      `
Once the workstation is in a shop, --data is enough to restart it. Until then, it
lists the shops on the network and waits for you to create or join one.`,
    );
}

/** Parses the arguments of `npm run node`. @throws UsageError */
export function parseOptions(argv: readonly string[]): Options {
  return nodeProgram().parse(argv, { from: 'user' }).opts<Options>();
}

/** Parses the arguments of `npm start` or `printraft start`. @throws UsageError */
export function parseStartOptions(argv: readonly string[]): Options {
  const { isInstalled, command, args } = readInvocation('start', argv);
  const headless = isInstalled ? 'printraft-node' : 'npm run node --';
  return workstationProgram(command)
    .description(
      'Open PrintRaft. On first start, create a shop or join one on your network. If no window can be opened, use the web UI instead. Press Ctrl-C to stop.',
    )
    .addHelpText('after', `\nTo run without a window or from a cluster file, see ${headless} --help.`)
    .parse(args, { from: 'user' })
    .opts<Options>();
}

function validate({ cluster, node, join, restore, withoutSecrets }: Options): void {
  if (withoutSecrets && restore === undefined) throw new UsageError('--without-secrets needs --restore.');
  if ((cluster === undefined) !== (node === undefined))
    throw new UsageError('--cluster and --node must be used together.');
  if (join === undefined) return;
  const invitation = parseInvitation(join);
  if (!invitation.ok) throw new UsageError(invitation.message);
}

const Name = z
  .string()
  .trim()
  .min(1)
  .max(80)
  .regex(/^\P{Cc}+$/u);

function parseName(flag: string, text: string): string {
  const name = Name.safeParse(text);
  if (name.success) return name.data;
  throw new UsageError(`${flag} must have 1 to 80 characters and no control characters.`);
}
