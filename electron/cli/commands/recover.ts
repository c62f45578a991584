/** `recover`: continue without lost workstations, or return to a shop that has done so. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Command } from 'commander';
import type { RecoveryPlan } from '#shared/contract/membership.ts';
import { membershipMessage } from '#shared/contract/membership-messages.ts';
import type { ShopApi } from '../api.ts';
import type { CliContext } from '../context.ts';
import { CliError } from '../errors.ts';
import { escapeText, formatTime, NONE } from '../format.ts';
import { waitForJoin } from './shops.ts';

const RETRY_MS = 500;
const LOOKING_MS = 20_000;

const PREVIEW = `Nothing has been changed. If the lost workstations are gone for good, run:

  printraft recover --yes
`;
const RECOVERED = `The shop accepts changes again. Printer control is off. Once you are sure that no lost workstation is running:

  printraft settings --printer-control on
`;

export function addRecoverCommand(program: Command, context: CliContext): void {
  const { api, print, printSuccess, warn } = context;
  const recover = program
    .command('recover')
    .description('Continue without workstations that are gone for good.')
    .option('--yes', 'recover the shop; without this, only show what would happen')
    .allowExcessArguments(false)
    .action(async ({ yes = false }: Readonly<{ yes?: boolean }>) => {
      const plan = await requestPlan(api(), yes ? 'recover' : 'previewRecovery');
      print({ recovered: yes, ...plan }, `${formatPlan(plan)}\n\n${yes ? RECOVERED : PREVIEW}`);
    });

  recover
    .command('rejoin')
    .description("Archive this workstation's records and ask to join the shop that was recovered without it.")
    .action(async () => {
      const { archive = NONE } = await api().recover({ action: 'rejoin' });
      warn(`The previous records are kept for review in ${archive}.`);
      await waitForJoin(context);
    });

  recover
    .command('stay-separate')
    .description('Keep this shop beside another copy of it: clear the warning, and start prints again.')
    .action(async () => {
      await api().manage({ action: 'staySeparate' });
      printSuccess('Cleared the warning.');
    });
}

/** Waits for a workstation that has only just started. */
async function requestPlan(api: ShopApi, action: 'recover' | 'previewRecovery'): Promise<RecoveryPlan> {
  const deadline = performance.now() + LOOKING_MS;
  for (;;) {
    try {
      const { recovery } = await api.recover({ action });
      if (recovery === undefined)
        throw new CliError('unknown', 'The workstation did not describe the recovery.');
      return recovery;
    } catch (cause) {
      const isLooking =
        cause instanceof CliError && cause.message.includes(membershipMessage('stillLooking').message);
      if (!isLooking || performance.now() > deadline) throw cause;
      await delay(RETRY_MS);
    }
  }
}

function formatPlan({ survivors, lost, source, missingSince, missingFiles }: RecoveryPlan): string {
  return [
    `Continuing: ${survivors.join(', ')}`,
    `Lost: ${lost.join(', ') || NONE}`,
    `Most complete records: ${source}`,
    ...(missingFiles > 0 ? [`Files that only the lost workstations hold: ${missingFiles}`] : []),
    missingSince === null
      ? 'Changes may be missing; the time of the last sync is unknown.'
      : `Changes made since ${formatTime(Math.floor(missingSince / 1_000))} may be missing.`,
  ]
    .map(escapeText)
    .join('\n');
}
