/** `settings`: the settings that all workstations share. */
import { type Command, Option } from 'commander';
import { Settings } from '#shared/contract/v2.ts';
import { type CliContext, keyOption } from '../context.ts';
import { escapeText } from '../format.ts';

type Flags = Readonly<{ timeZone?: string; approval?: string; v1?: string; printerControl?: string }>;

const switchOption = (flag: string, description: string) =>
  new Option(`${flag} <state>`, description).choices(['on', 'off']);
const parseSwitch = (state: string | undefined) => (state === undefined ? undefined : state === 'on');
const formatSwitch = (isOn: boolean) => (isOn ? 'on' : 'off');

export function addSettingsCommand(program: Command, { reader, writer, print }: CliContext): void {
  program
    .command('settings')
    .description("Show or change the shop's settings.")
    .option('--time-zone <zone>', 'set the time zone for due dates, such as America/Chicago')
    .addOption(switchOption('--approval', "whether submitters' jobs need approval"))
    .addOption(switchOption('--v1', 'whether /api/v1 works without a token on loopback'))
    .addOption(switchOption('--printer-control', 'whether connected printers are sent commands'))
    .addOption(keyOption())
    .action(async (flags: Flags) => {
      const edit = {
        timeZone: flags.timeZone,
        approvalRequired: parseSwitch(flags.approval),
        v1Enabled: parseSwitch(flags.v1),
        printerControl: parseSwitch(flags.printerControl),
      };
      const { timeZone, approvalRequired, v1Enabled, printerControl } = Object.values(edit).some(
        (value) => value !== undefined,
      )
        ? (await writer().execute({ type: 'settings.edit', ...edit }, Settings)).entity
        : await reader().settings();
      print(
        { timeZone, approvalRequired, v1Enabled, printerControl },
        `Time zone: ${escapeText(timeZone)}
Job approval: ${formatSwitch(approvalRequired)}
Printer control: ${formatSwitch(printerControl)}
API v1 without a token: ${formatSwitch(v1Enabled)}
`,
      );
    });
}
