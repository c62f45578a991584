/** `settings`: the settings that all workstations share. */
import { type Command, Option } from 'commander';
import { Settings } from '#shared/contract/v2.ts';
import type { CliContext } from '../context.ts';
import { addCommand, type Body } from '../declare.ts';
import { escapeText } from '../format.ts';
import { ON_OFF, withChoices } from '../options.ts';

const switchOption = (flag: string, description: string) =>
  withChoices(new Option(`${flag} <state>`, description), ON_OFF);
const formatSwitch = (isOn: boolean) => (isOn ? 'on' : 'off');

/** Applies the changes, if there are any, and resolves with all settings. */
export async function updateSettings({ reader, writer }: CliContext, changes: Body<'settings.edit'>) {
  if (Object.keys(changes).length === 0) return reader().settings();
  return (await writer().execute({ type: 'settings.edit', ...changes }, Settings)).entity;
}

export function addSettingsCommand(program: Command, context: CliContext): void {
  addCommand(program, 'settings', {
    sends: 'settings.edit',
    description: "Show or change the shop's settings.",
    params: {
      timeZone: ['--time-zone <zone>', 'set the time zone for due dates, such as America/Chicago'],
      approvalRequired: switchOption('--approval', "whether submitters' jobs need approval"),
      v1Enabled: switchOption('--v1', 'whether /api/v1 works without a token on loopback'),
      printerControl: switchOption('--printer-control', 'whether connected printers are sent commands'),
      accessHeld: switchOption(
        '--hold-access',
        'whether people, tokens, channels and the detector wait, as after a restore',
      ),
    },
    run: async (changes) => {
      const { timeZone, approvalRequired, v1Enabled, printerControl, accessHeld } = await updateSettings(
        context,
        changes,
      );
      context.print(
        { timeZone, approvalRequired, v1Enabled, printerControl, accessHeld },
        `Time zone: ${escapeText(timeZone)}
Job approval: ${formatSwitch(approvalRequired)}
Printer control: ${formatSwitch(printerControl)}
API v1 without a token: ${formatSwitch(v1Enabled)}
Access on hold: ${formatSwitch(accessHeld)}
`,
      );
    },
  });
}
