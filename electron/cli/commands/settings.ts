/** `settings`: the settings that all workstations share. */
import type { Command } from 'commander';
import { Settings } from '../../../shared/contract/v2.ts';
import { type CliContext, keyOption } from '../context.ts';
import { escapeText } from '../format.ts';

export function addSettingsCommand(program: Command, { reader, writer, print }: CliContext): void {
  program
    .command('settings')
    .description("Show or change the shop's settings.")
    .option('--time-zone <zone>', 'set the time zone for due dates, such as America/Chicago')
    .addOption(keyOption())
    .action(async ({ timeZone }: { timeZone?: string }) => {
      if (timeZone !== undefined) await writer().execute({ type: 'settings.edit', timeZone }, Settings);
      const current = timeZone ?? (await reader().timeZone());
      print({ timeZone: current }, `Time zone: ${escapeText(current)}\n`);
    });
}
