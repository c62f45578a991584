/** The `printers` commands that set up a smart plug. `set-power` switches it. */
import { Argument, type Command } from 'commander';
import { z } from 'zod';
import { Printer } from '#shared/contract/v2.ts';
import { DEFAULT_AUTO_OFF, PLUG_KINDS } from '#shared/domain/power/schema.ts';
import type { CliContext } from '../context.ts';

type PlugOptions = Readonly<{
  relay?: string;
  user?: string;
  askSecret?: true;
  offAfter?: string;
  offBelow: string;
  retrust?: true;
}>;

function autoOffOf({ offAfter, offBelow }: PlugOptions) {
  if (offAfter === undefined) return undefined;
  return offAfter === 'never' ? null : { idleMinutes: Number(offAfter), belowC: Number(offBelow) };
}

export function addPlugCommands(
  printers: Command,
  { client, writer, readSecret, printSuccess }: CliContext,
): void {
  const send = (method: 'PUT' | 'DELETE', id: string, body?: object) =>
    client().writeWithoutRetry({
      method,
      body,
      path: `/api/v2/printers/${encodeURIComponent(id)}/plug`,
      schema: z.object({ entity: Printer }),
      hint: 'It is safe to run the command again.',
    });
  printers
    .command('set-plug <printer>')
    .addArgument(new Argument('<kind>', 'kind of plug').choices(PLUG_KINDS))
    .argument('[address]', 'host name, IP address or URL; none for moonraker')
    .description('Set up the smart plug that feeds a printer, and no workstation.')
    .option('--relay <relay>', "the relay's number from 1, or the name of Moonraker's device")
    .option('--user <user>', 'user name, if it is not admin')
    .option('--ask-secret', 'ask for the password, or read it from stdin')
    .option('--off-after <minutes>', 'switch off after this many idle minutes, or "never"')
    .option(
      '--off-below <celsius>',
      'with --off-after: only once it is cooler',
      String(DEFAULT_AUTO_OFF.belowC),
    )
    .option('--retrust', 'accept another device at the same address')
    .action(async (printer: string, kind: string, url: string | undefined, options: PlugOptions) => {
      const { id, name } = await writer().findPrinter(printer);
      const { relay: channel, user, askSecret, retrust } = options;
      const password = askSecret && (await readSecret());
      await send('PUT', id, { kind, url, channel, user, password, retrust, autoOff: autoOffOf(options) });
      printSuccess(`Saved the plug of ${name}.`, { id });
    });
  printers
    .command('remove-plug <printer>')
    .description("Remove a printer's smart plug. Nothing is switched.")
    .action(async (printer: string) => {
      const { id, name } = await writer().findPrinter(printer);
      await send('DELETE', id);
      printSuccess(`Removed the plug of ${name}.`, { id });
    });
}
