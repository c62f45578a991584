/** `join` and `shops`, for a workstation that is not in a shop yet. */
import { setTimeout as delay } from 'node:timers/promises';
import { type Command, Option } from 'commander';
import {
  type Address,
  formatAddress,
  parsePeerAddress as tryParsePeerAddress,
} from '#shared/contract/address.ts';
import type { MembershipAction, UnjoinedState } from '#shared/contract/membership.ts';
import { formatNetworkAdvice, type OperatingSystem } from '#shared/contract/network.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { UsageError } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { CliError } from '../errors.ts';
import type { ShopApi } from '../api.ts';
import { formatTable, escapeText } from '../format.ts';

const POLL_INTERVAL_MS = 200;
/** After this the command exits, and the workstation keeps trying. */
const JOIN_TIMEOUT_MS = 60_000;
const PIN_TIMEOUT_MS = 30_000;

/** `system` is the workstation's. */
type JoinState = UnjoinedState & Readonly<{ system: OperatingSystem | null }>;
type NameOptions = Readonly<{ name?: string }>;
const nameOption = () => new Option('--name <name>', 'name for this workstation (default: its current name)');

export function addShopCommands(program: Command, context: CliContext): void {
  const { api, print, printSuccess } = context;

  defineJoinCommand(program.command('join'), context);

  const shops = program
    .command('shops')
    .description('List shops on the network, join one or create one.')
    .action(async () => {
      const state = await fetchJoinState(api());
      print(state, formatJoinState(state));
    });

  shops
    .command('join')
    .description('Ask to join a shop, and show the six-digit code to compare.')
    .argument('<shop>', 'shop name, or HOST[:PORT] of one of its workstations')
    .addOption(nameOption())
    .action(async (target: string, options: NameOptions) => {
      const state = await fetchJoinState(api());
      const name = options.name ?? state.name;
      const [match, duplicate] = state.shops.filter(
        ({ shop }) => shop.toLowerCase() === target.toLowerCase(),
      );
      if (duplicate !== undefined)
        throw new CliError('refused', `More than one shop is named "${target}". Use an address instead.`);
      await sendAndWait(
        context,
        match === undefined
          ? { action: 'joinAt', name, address: parsePeerAddress(target) }
          : { action: 'join', name, clusterId: match.clusterId },
      );
    });

  shops
    .command('confirm <code>')
    .description('Confirm the code shown on the other workstation, then wait for approval.')
    .action(async (code: string) => {
      const { joining } = await fetchJoinState(api());
      if (joining.phase !== 'compare') throw new CliError('refused', 'There is no code to confirm.');
      if (joining.digits !== code.replace(/\s/g, ''))
        throw new CliError(
          'refused',
          `The codes do not match (this workstation has ${joining.digits}). Someone may be intercepting the connection.`,
        );
      await sendAndWait(context, { action: 'confirm' });
    });

  defineJoinCommand(shops.command('join-with'), context);

  shops
    .command('create <shop>')
    .description('Create a shop on this workstation.')
    .addOption(nameOption())
    .action(async (shop: string, options: NameOptions) => {
      const { name } = await fetchJoinState(api());
      await sendAndWait(context, { action: 'create', name: options.name ?? name, shop });
    });

  shops
    .command('cancel')
    .description('Cancel the current join request.')
    .action(async () => {
      await fetchJoinState(api());
      await api().manage({ action: 'cancel' });
      printSuccess('Cancelled.');
    });

  shops
    .command('start-over')
    .description("Archive the data from this workstation's previous shop.")
    .action(async () => {
      await fetchJoinState(api());
      await api().manage({ action: 'startOver' });
      printSuccess('Archived the old data. This workstation can now join a shop.');
    });
}

function defineJoinCommand(command: Command, context: CliContext): void {
  command
    .description('Join a shop with an invitation.')
    .argument('[invitation]', 'omit it to be asked or to read stdin, which keeps it out of the process list')
    .addOption(nameOption())
    .option('--always-on', 'mark this workstation as always on')
    .action(async (argument: string | undefined, options: NameOptions & { alwaysOn?: true }) => {
      const { name } = await fetchJoinState(context.api());
      const invitation =
        argument === undefined || argument === '-' ? await context.readInvitation() : argument;
      if (invitation.trim() === '')
        throw new UsageError('Missing invitation. Create one in the app, under Shop > Add a workstation.');
      await context.api().manage({ action: 'joinWith', name: options.name ?? name, invitation });
      await waitForJoin(context, options.alwaysOn);
    });
}

const PIN_HINT = 'To mark it as always on, run "printraft members pin NAME".';

/** Retries, because a workstation that has just joined cannot make changes until it has found the leader. */
async function pinSelf(api: ShopApi): Promise<void> {
  const deadline = performance.now() + PIN_TIMEOUT_MS;
  while (performance.now() < deadline) {
    try {
      const member = (await api.membership()).members.find(({ self }) => self);
      if (member !== undefined) {
        await api.manage({ action: 'pin', id: member.id, pinned: true });
        return;
      }
    } catch (cause) {
      if (!(cause instanceof CliError)) throw cause;
      if (cause.reason === 'interrupted') break;
    }
    await delay(POLL_INTERVAL_MS);
  }
  throw new CliError('unknown', `This workstation has joined, but cannot make changes yet. ${PIN_HINT}`);
}

/** Parses the HOST[:PORT] on which another workstation listens. @throws UsageError */
export function parsePeerAddress(text: string): Address {
  const address = tryParsePeerAddress(text);
  if (address !== null) return address;
  throw new UsageError(`Expected an address such as 192.168.1.7, cnc-pc:7100 or [fd00::7], not "${text}".`);
}

/** Rejects with CliError if the workstation is already in a shop. */
async function fetchJoinState(api: ShopApi): Promise<JoinState> {
  const { unjoined, shop, system } = await api.membership();
  if (unjoined !== null) return { ...unjoined, system };
  throw new CliError('refused', `This workstation is already in the shop "${shop}".`);
}

async function sendAndWait(context: CliContext, action: MembershipAction): Promise<void> {
  await context.api().manage(action);
  await waitForJoin(context);
}

/** Polls until joining succeeds, fails or needs its code confirmed. */
export async function waitForJoin({ api, print, printSuccess }: CliContext, alwaysOn = false): Promise<void> {
  let joining: UnjoinedState['joining'] = { phase: 'idle' };
  const deadline = performance.now() + JOIN_TIMEOUT_MS;
  while (performance.now() < deadline) {
    const { unjoined, shop } = await api().membership();
    if (unjoined === null) {
      if (alwaysOn) await pinSelf(api());
      printSuccess(`This workstation is now part of ${shop}${alwaysOn ? ' and marked as always on' : ''}.`, {
        shop,
      });
      return;
    }
    ({ joining } = unjoined);
    if (joining.phase === 'failed') throw new CliError('refused', joining.message);
    if (joining.phase === 'compare' && !joining.confirmed) {
      print(joining, formatProgress(joining));
      return;
    }
    await delay(POLL_INTERVAL_MS);
  }
  const status = 'message' in joining ? joining.message : 'The request has not been approved yet.';
  throw new CliError(
    'unknown',
    `${status} Joining continues in the background; check with "printraft shops".${alwaysOn ? ` ${PIN_HINT}` : ''}`,
  );
}

function formatJoinState({ shops, joining, former, system }: JoinState): string {
  const notice = former === null ? '' : `${escapeText(`${former.shop}: ${former.message}`)}\n`;
  return notice + formatShops(shops, system) + formatProgress(joining);
}

function formatShops(shops: UnjoinedState['shops'], system: OperatingSystem | null): string {
  if (shops.length === 0) {
    // Either end may be blocked.
    const advice = distinct([system, null]).map((end) => formatNetworkAdvice(ENGLISH, end));
    return `No shops found on this network.\n${advice.join('\n')}\n`;
  }
  return formatTable(shops, {
    SHOP: 'shop',
    WORKSTATIONS: ({ workstations }) => workstations.map(({ name }) => name).join(', '),
    ADDRESS: ({ workstations: [first] }) => first && formatAddress(first.address),
  });
}

function formatProgress(joining: UnjoinedState['joining']): string {
  switch (joining.phase) {
    case 'idle':
      return '';
    case 'connecting':
    case 'failed':
      return `${escapeText(joining.message)}\n`;
    case 'compare':
      return joining.confirmed
        ? `Waiting for a workstation in ${escapeText(joining.shop)} to approve code ${joining.digits}.\n`
        : `Your code is ${joining.digits}. If a workstation in ${escapeText(joining.shop)} shows the same code, approve the request there, then run:\n\n  printraft shops confirm ${joining.digits}\n`;
  }
}
