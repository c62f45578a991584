/** `status`, `warnings`, `leader` and `peers`. */
import type { Command } from 'commander';
import { formatAddress } from '#shared/contract/address.ts';
import type { HealthWarning, Member } from '#shared/contract/health.ts';
import {
  formatAwaited,
  canConfirmClock,
  formatHealthWarning,
  formatUpdateWait,
  isOffline,
  mayNeedRecovery,
} from '#shared/contract/health-messages.ts';
import type { MembershipResponse } from '#shared/contract/membership-rest.ts';
import type { Leader, NodeStatusResponse, Peer } from '#shared/contract/v1.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import type { CliContext } from '../context.ts';
import { formatTable, escapeText } from '../format.ts';

/** Null if the server has no membership endpoint, like the original Python system. */
type Details = Pick<MembershipResponse, 'mode' | 'members' | 'waitingFor'> | null;
type Row = Pick<Member, 'name' | 'reachable' | 'otherVersion' | 'leader'>;

export function addStatusCommands(program: Command, { api, print, printSuccess }: CliContext): void {
  const fetchDetails = () =>
    api()
      .membership()
      .catch(() => null);

  program
    .command('status')
    .description('Show whether the shop is accepting changes.')
    .action(async () => {
      const status = await api().status();
      const details = await fetchDetails();
      print(
        status,
        [
          formatStatus(status, details),
          ...(details?.onlyCopy ? [`${ENGLISH.t('health.onlyCopyMessage')}\n`] : []),
          ...(details?.warnings ?? []).map(formatWarning),
        ].join('\n'),
      );
    });

  const warningsCommand = program
    .command('warnings')
    .description('List or clear warnings.')
    .action(async () => {
      const { warnings } = await api().membership();
      print(warnings, warnings.map(formatWarning).join('\n') || 'No warnings.\n');
    });
  warningsCommand
    .command('clear <id>')
    .description('Clear a warning about missing changes on every workstation.')
    .action(async (id: string) => {
      await api().manage({ action: 'clearWarning', id });
      printSuccess('Cleared the warning.');
    });
  warningsCommand
    .command('confirm-clock')
    .description("Confirm that this computer's clock is right, although the shop's records contradict it.")
    .action(async () => {
      await api().manage({ action: 'confirmClock' });
      printSuccess('Confirmed the time.');
    });

  program
    .command('leader')
    .description('Show the current leader.')
    .action(async () => {
      const result = await api().leader();
      print(result, formatLeader(result.leader, await fetchDetails()));
    });

  program
    .command('peers')
    .description('Show which workstations are online.')
    .action(async () => {
      const result = await api().peers();
      print(result, formatRows(toRows(result.peers, null, await fetchDetails())));
    });
}

function formatWarning(warning: HealthWarning): string {
  const { message, help } = formatHealthWarning(ENGLISH, warning);
  return `${escapeText(`Warning: ${message} ${help}${commandHint(warning)}`)}\n`;
}

function commandHint(warning: HealthWarning): string {
  if (canConfirmClock(warning)) return ' If it is right, run "printraft warnings confirm-clock".';
  if (warning.code === 'oldShopRunning') return ' To keep both, run "printraft recover stay-separate".';
  if (warning.code === 'diverged') return ` To clear it, run "printraft warnings clear ${warning.id}".`;
  if (warning.code === 'recoveredElsewhere' || warning.code === 'recoveredTwice')
    return ' Run "printraft recover rejoin", or "printraft recover stay-separate" to keep this shop.';
  return '';
}

/** Prefers names to addresses: on a LAN, every workstation has the same loopback HTTP address. */
function toRows(peers: readonly Peer[], leader: Leader | null, details: Details): readonly Row[] {
  if (details !== null) return details.members;
  return peers.map((peer) => ({
    name: formatAddress(peer),
    reachable: peer.status === 'alive',
    leader: leader !== null && formatAddress(leader) === formatAddress(peer),
  }));
}

function formatRows(rows: readonly Row[]): string {
  if (rows.length === 0) return 'This workstation is not in a shop yet.\n';
  return formatTable(rows, {
    WORKSTATION: 'name',
    STATUS: ({ reachable, otherVersion, leader }) =>
      otherVersion
        ? `${otherVersion} version`
        : (reachable ? 'online' : 'offline') + (leader ? ', leader' : ''),
  });
}

function formatLeader(leader: Leader, details: Details): string {
  const name = details?.members.find(({ id }) => id === leader.node_id)?.name;
  return `The leader is ${escapeText(name ?? `${leader.node_id} on ${formatAddress(leader)}`)}.\n`;
}

export function formatStatus({ leader, peers }: NodeStatusResponse, details: Details = null): string {
  const rows = toRows(peers, leader, details);
  if (rows.length === 0) return formatRows(rows);
  const online = rows.filter((row) => !isOffline(row)).length;
  const count = `${online} of ${rows.length} ${rows.length === 1 ? 'workstation' : 'workstations'} online.`;
  const leaderName = details === null ? leader?.node_id : rows.find((row) => row.leader)?.name;
  // A shop with a leader can still be read-only, for example while a disk is stalled.
  const mode =
    details?.mode === 'readOnly' ? 'Read-only: see the Computers page for details.' : 'Accepting changes.';
  const state = leaderName === undefined ? explainNoLeader(details) : `The leader is ${leaderName}. ${mode}`;
  return `${count} ${escapeText(state)}\n\n${formatRows(rows)}`;
}

function explainNoLeader(details: Details): string {
  if (details === null) return 'No leader: read-only until a majority is back online.';
  const update = formatUpdateWait(ENGLISH, details);
  if (update !== null) return `${update.message} ${update.help}`;
  // A majority may be reachable and still follow a leader that is not.
  if (details.waitingFor === null) return 'Cannot reach a leader. If this continues, check the network.';
  const recover = mayNeedRecovery(details) ? ' If they are gone for good, run "printraft recover".' : '';
  return `No leader: read-only, waiting for ${formatAwaited(ENGLISH, details.waitingFor)}. If they are switched on, check the network.${recover}`;
}
