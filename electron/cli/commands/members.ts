/** `members`, `requests`, `invite`, `shop-key` and `invitations`, for a workstation that is in a shop. */
import { open, rm } from 'node:fs/promises';
import type { Command } from 'commander';
import { renderUnicodeCompact } from 'uqr';
import { formatAddress } from '#shared/contract/address.ts';
import type { Member } from '#shared/contract/health.ts';
import type { JoinRequest, NewInvitation, OpenInvitation } from '#shared/contract/membership.ts';
import type { MembershipResponse } from '#shared/contract/membership-rest.ts';
import { errorMessage } from '#shared/contract/error-message.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { integerParser, UsageError } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { CliError } from '../errors.ts';
import type { ShopApi } from '../api.ts';
import { formatTable, escapeText } from '../format.ts';
import { parsePeerAddress } from './shops.ts';

type Membership = Pick<MembershipResponse, 'members'> & NonNullable<MembershipResponse['membership']>;

const MAX_INVITATION_DAYS = 183;

export function addMemberCommands(program: Command, context: CliContext): void {
  addWorkstationCommands(program, context);
  addRequestCommands(program, context);
  addInvitationCommands(program, context);
}

function addWorkstationCommands(program: Command, { api, print, printSuccess }: CliContext): void {
  const findMember = async (query: string) =>
    findOne((await fetchMembership(api())).members, query, 'workstation', 'members');

  const group = program
    .command('members')
    .description("List or manage the shop's workstations.")
    .action(async () => {
      const { members } = await fetchMembership(api());
      print(members, formatMembers(members));
    });

  group
    .command('reasons')
    .description('Show voter change history, newest first.')
    .action(async () => {
      const membership = await fetchMembership(api());
      print(membership.reasons, formatVoterChanges(membership));
    });

  group
    .command('rename <name> <new-name>')
    .description('Rename a workstation.')
    .action(async (query: string, newName: string) => {
      const { id, name } = await findMember(query);
      await api().manage({ action: 'rename', id, name: newName });
      printSuccess(`Renamed ${name} to ${newName}.`);
    });

  group
    .command('pin <name>')
    .description('Mark a workstation as always on, so it is preferred as a voter.')
    .action(async (query: string) => {
      const { id, name } = await findMember(query);
      await api().manage({ action: 'pin', id, pinned: true });
      printSuccess(`Marked ${name} as always on.`);
    });

  group
    .command('unpin <name>')
    .description('Stop treating a workstation as always on.')
    .action(async (query: string) => {
      const { id, name } = await findMember(query);
      await api().manage({ action: 'pin', id, pinned: false });
      printSuccess(`${name} is no longer marked as always on.`);
    });

  group
    .command('find <name>')
    .description('Reconnect to a workstation by its address.')
    .argument('<address>', 'HOST[:PORT], as shown by "printraft members" on that workstation')
    .action(async (query: string, text: string) => {
      const address = parsePeerAddress(text);
      const { id, name } = await findMember(query);
      await api().manage({ action: 'find', id, address });
      printSuccess(`Connected to ${name}.`);
    });

  group
    .command('remove <name>')
    .description('Remove a workstation and revoke all open invitations.')
    .action(async (query: string) => {
      const { id, name } = await findMember(query);
      await api().manage({ action: 'remove', id });
      printSuccess(`Removed ${name} and revoked all open invitations.`);
    });

  group
    .command('replace <old> <new>')
    .description(
      'Replace a lost workstation with one that has already joined. The new one takes over its name.',
    )
    .action(async (oldQuery: string, newQuery: string) => {
      const old = await findMember(oldQuery);
      const replacement = await findMember(newQuery);
      await api().manage({ action: 'replace', id: old.id, by: replacement.id });
      printSuccess(`Replaced ${old.name} with ${replacement.name}.`);
    });

  group
    .command('leave <name>')
    .description("Leave the shop. Pass this workstation's name to confirm.")
    .action(async (query: string) => {
      const { self, name } = await findMember(query);
      if (!self)
        throw new CliError(
          'refused',
          `"${name}" is not this workstation. Use "printraft members remove" instead.`,
        );
      await api().manage({ action: 'leave' });
      printSuccess(`${name} is leaving the shop.`);
    });
}

function addRequestCommands(program: Command, { api, print, printSuccess }: CliContext): void {
  const findRequest = async (query: string) =>
    findOne((await fetchMembership(api())).requests, query, 'join request', 'requests');

  const group = program
    .command('requests')
    .description('List, approve or decline join requests.')
    .action(async () => {
      const { requests } = await fetchMembership(api());
      print(requests, formatRequests(requests));
    });

  group
    .command('approve <name> <code>')
    .description('Approve a request, using the six-digit code shown on the joining computer.')
    .action(async (query: string, code: string) => {
      const { id, name, digits } = await findRequest(query);
      if (digits !== code.replace(/\s/g, ''))
        throw new CliError(
          'refused',
          `The codes do not match (this request has ${digits}). It may come from a different computer, so it was not approved.`,
        );
      await api().manage({ action: 'approve', id });
      printSuccess(`Approved ${name}.`);
    });

  group
    .command('decline <name>')
    .description('Decline a request.')
    .action(async (query: string) => {
      const { id, name } = await findRequest(query);
      await api().manage({ action: 'decline', id });
      printSuccess(`Declined ${name}.`);
    });
}

function addInvitationCommands(program: Command, { api, print, printSuccess }: CliContext): void {
  program
    .command('invite')
    .description('Create an invitation, as text and a QR code.')
    .option('--label <text>', 'who the invitation is for')
    .option('--uses <n>', 'number of uses: 1 to 100, or "any"', parseUses, 1)
    .option('--hours <n>', 'hours until it expires', durationParser('--hours', 24 * MAX_INVITATION_DAYS), 24)
    .action(async ({ label = '', uses, hours }: { label?: string; uses: number | 'any'; hours: number }) => {
      await fetchMembership(api());
      const invitation = await api().manage({
        action: 'invite',
        kind: 'invitation',
        label,
        uses: uses === 'any' ? null : uses,
        hours,
      });
      if (invitation === null) throw new Error('the response contains no invitation');
      print(invitation, formatInvitation(invitation));
    });

  program
    .command('shop-key <file>')
    .description('Create a key file for unattended joining.')
    .option('--label <text>', 'what the key is for')
    .option('--days <n>', 'days until it expires', durationParser('--days', MAX_INVITATION_DAYS), 30)
    .action(async (file: string, { label = '', days }: { label?: string; days: number }) => {
      await fetchMembership(api());
      const { id } = await createKeyFile(api(), file, label, days * 24);
      printSuccess(
        `Saved ${file}, valid for ${days} ${days === 1 ? 'day' : 'days'}. Anyone with this file can join, so treat it like a password.`,
        { id, file },
      );
    });

  const group = program
    .command('invitations')
    .description('List or revoke open invitations and key files.')
    .action(async () => {
      const { invitations } = await fetchMembership(api());
      print(invitations, formatInvitations(invitations));
    });

  group
    .command('withdraw <label>')
    .description('Revoke an invitation or key file, by label or ID.')
    .action(async (query: string) => {
      const { invitations } = await fetchMembership(api());
      const named = invitations.map(({ id, label }) => ({ id, name: label }));
      await api().manage({ action: 'revoke', id: findOne(named, query, 'invitation', 'invitations').id });
      printSuccess('Revoked the invitation.');
    });
}

function parseUses(text: string): number | 'any' {
  return text.toLowerCase() === 'any' ? 'any' : integerParser('--uses', 1, 100)(text);
}

const durationParser = (flag: string, max: number) => (text: string) => {
  const value = Number(text);
  if (value > 0 && value <= max) return value;
  throw new UsageError(`${flag} must be greater than 0 and at most ${max}, not "${text}".`);
};

/** Rejects with CliError if the workstation is not in a shop. */
async function fetchMembership(api: ShopApi): Promise<Membership> {
  const { members, membership } = await api.membership();
  if (membership !== null) return { members, ...membership };
  throw new CliError('refused', 'This workstation is not in a shop yet. Run "printraft shops" to find one.');
}

/** Finds an item by ID, or by its case-insensitive name if that is unique. */
function findOne<T extends Readonly<{ id: string; name: string }>>(
  items: readonly T[],
  query: string,
  kind: string,
  listCommand: string,
): T {
  const byId = items.find(({ id }) => id === query);
  if (byId !== undefined) return byId;
  const [match, duplicate] = items.filter(({ name }) => name.toLowerCase() === query.toLowerCase());
  if (match === undefined)
    throw new CliError(
      'refused',
      `No ${kind} named "${query}". Run "printraft ${listCommand}" to list them.`,
    );
  if (duplicate === undefined) return match;
  throw new CliError(
    'refused',
    `More than one ${kind} is named "${query}". Use an ID from "printraft ${listCommand}".`,
  );
}

/**
 * Writes a key file that only its owner can read, and never overwrites a file. On failure, the file is deleted and
 * the key revoked.
 */
async function createKeyFile(
  api: ShopApi,
  path: string,
  label: string,
  hours: number,
): Promise<NewInvitation> {
  const file = await open(path, 'wx', 0o600).catch((cause: unknown) => {
    throw new CliError('refused', `Cannot create ${path}: ${describeFsError(cause)}.`, { cause });
  });
  let key: NewInvitation | null = null;
  try {
    key = await api.manage({ action: 'invite', kind: 'keyFile', label, uses: null, hours });
    if (key === null) throw new Error('the response contains no key');
    await file.writeFile(key.text);
    await file.sync();
    await file.close();
    return key;
  } catch (cause) {
    await file.close().catch(() => undefined);
    await rm(path, { force: true });
    if (key !== null) await api.manage({ action: 'revoke', id: key.id });
    if (cause instanceof CliError) throw cause;
    throw new CliError('refused', `Cannot write ${path}: ${describeFsError(cause)}.`, { cause });
  }
}

function describeFsError(cause: unknown): string {
  const code = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
  if (code === 'EEXIST') return 'the file already exists';
  if (code === 'ENOENT') return 'the folder does not exist';
  return errorMessage(cause);
}

function formatMembers(members: readonly Member[]): string {
  return formatTable(members, {
    WORKSTATION: 'name',
    STATE: memberState,
    'ALWAYS ON': ({ pinned }) => (pinned ? 'yes' : null),
    ADDRESS: ({ peerAddress }) => peerAddress && formatAddress(peerAddress),
    ID: 'id',
  });
}

function memberState({ self, reachable, otherVersion, leaving, lag, diskStalled }: Member): string {
  if (leaving) return 'leaving';
  if (diskStalled) return self ? 'this computer, disk full or not responding' : 'disk full or not responding';
  if (self) return 'this computer';
  if (otherVersion) return `${otherVersion} version`;
  if (!reachable) return 'offline';
  return lag === null || lag === 0 ? 'up to date' : `${lag} behind`;
}

/** Only the leader changes voters, and its history is not replicated. */
function formatVoterChanges({ members, reasons }: Membership): string {
  const lines =
    reasons.length === 0 ? ['This workstation has made no voter changes since it started.'] : [...reasons];
  const leader = members.find((member) => member.leader && !member.self);
  if (leader !== undefined) lines.push(`For recent changes, run this command on the leader, ${leader.name}.`);
  return lines.map((line) => `${escapeText(line)}\n`).join('');
}

function formatRequests(requests: readonly JoinRequest[]): string {
  if (requests.length === 0) return 'No join requests.\n';
  return formatTable(requests, {
    NAME: 'name',
    CODE: 'digits',
    FROM: 'host',
    ID: 'id',
  });
}

function formatInvitations(invitations: readonly OpenInvitation[]): string {
  if (invitations.length === 0) return 'No open invitations.\n';
  return formatTable(invitations, {
    INVITATION: ({ label }) => label || null,
    KIND: ({ kind }) => (kind === 'keyFile' ? 'key file' : 'text'),
    'USES LEFT': { right: ({ usesLeft }) => usesLeft ?? 'any' },
    'HOURS LEFT': { right: ({ leftMs }) => String(Math.floor(leftMs / HOUR_MS) || '<1') },
    ID: 'id',
  });
}

/** The invitation is alone on the first line, so that it is easy to copy. */
function formatInvitation({ text }: NewInvitation): string {
  return `${text}

${renderUnicodeCompact(text)}

On the other computer, paste this under Invitation, or run "printraft join" and paste it there.
With the headless package, run "sudo printraft join --always-on".
It is shown only once. Use "printraft invitations" to list or revoke invitations.
`;
}
