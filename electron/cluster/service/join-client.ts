/**
 * Joins a shop. A join by code is tried once, since each try gives a man in the middle another guess. A join
 * with a secret retries all candidate members in rounds until it succeeds or is permanently refused.
 */
import { formatAddress } from '#shared/contract/address.ts';
import type { JoinProgress } from '#shared/contract/membership.ts';
import {
  type MembershipMessage,
  type LocalMembershipMessage,
  membershipMessage,
} from '#shared/contract/membership-messages.ts';
import { thrownToReport } from '#shared/contract/system-errors.ts';
import type { DiscoveredPeer } from '../discovery/types.ts';
import { JoinDialError } from '../transport/join-socket.ts';
import type { Address } from '../transport/types.ts';
import type { JoinCredential } from '../membership/joining/joiner.ts';
import { parseInvitation } from '../membership/joining/invitation.ts';
import {
  type JoinAttempt as RunningJoin,
  startJoin,
  type JoinOptions,
} from '../membership/joining/join-attempt.ts';
import { readKeyFile } from '../membership/joining/key-file.ts';
import type { Rejection, RejectionReason } from '../membership/joining/rejection.ts';
import type { PendingIdentity } from './pending-identity.ts';

/** Delay between rounds. Discovering a peer ends it early. */
const ROUND_MS = 2_000;
/**
 * Number of unknown-invitation refusals before giving up, since a member may have missed the invitation's
 * creation. Below the members' per-address lockout threshold.
 */
const MAX_UNKNOWN_INVITATION_REFUSALS = 3;

/** Refusals that an unattended join retries. */
const RETRYABLE_CODES: readonly RejectionReason[] = [
  'busy',
  'noMajority',
  'failed',
  'timedOut',
  'connectionLost',
  'tooManyAttempts',
  'removedId',
  // These are specific to one member; another may accept.
  'otherShop',
  'updateMember',
  'malformed',
  'unknownInvitation',
];

export type JoinMethod =
  | Readonly<{ kind: 'digits'; clusterId: string | null; addresses: readonly Address[] }>
  | Readonly<{ kind: 'invitation'; text: string }>
  | Readonly<{ kind: 'keyFile'; path: string }>;

/** A running join attempt. */
export type JoinAttempt = Readonly<{
  /** Confirms that both screens show the same code. */
  confirm: () => void;
  cancel: () => void;
}>;

export type JoinAttemptEvents = Readonly<{
  onProgress: (state: JoinProgress) => void;
}>;

export type JoinClientPorts = Readonly<{
  identity: () => PendingIdentity;
  /** Replaces the identity, which the shop revoked after an abandoned attempt. */
  renewIdentity: () => Promise<void>;
  /** The addresses at which this node will accept peers. */
  addresses: () => readonly Address[];
  discoveredPeers: () => readonly DiscoveredPeer[];
  /** Subscribes to changes of `discoveredPeers`. Returns an unsubscribe function. */
  watchDiscovery: (listener: () => void) => () => void;
  save: JoinOptions['save'];
  /** Called once the membership has been saved. */
  onJoined: () => void;
  dial?: typeof startJoin;
}>;

/** The shop to look for and the secret to present. */
type Search = Readonly<{
  credential: Extract<JoinCredential, { way: 'secret' }>;
  hints: readonly Address[];
  shop: string | null;
}>;

type DialResult =
  | Readonly<{ kind: 'in' }>
  | Readonly<{ kind: 'no'; refusal: Rejection }>
  | Readonly<{ kind: 'connectFailed'; detail: MembershipMessage }>;

/** Starts a join attempt. Progress and failures are reported through `events`. */
export function startJoining(
  ports: JoinClientPorts,
  method: JoinMethod,
  name: string,
  events: JoinAttemptEvents,
): JoinAttempt {
  const client = new JoinClient(ports, name, events);
  void client.run(method);
  return client;
}

class JoinClient implements JoinAttempt {
  readonly #ports: JoinClientPorts;
  readonly #name: string;
  readonly #events: JoinAttemptEvents;
  #handshake: RunningJoin | null = null;
  #cancelled = false;
  #wakeUp: () => void = () => undefined;

  constructor(ports: JoinClientPorts, name: string, events: JoinAttemptEvents) {
    this.#ports = ports;
    this.#name = name;
    this.#events = events;
  }

  readonly confirm = (): void => this.#handshake?.confirm();

  readonly cancel = (): void => {
    this.#cancelled = true;
    this.#handshake?.cancel();
    this.#wakeUp();
  };

  async run(method: JoinMethod): Promise<void> {
    // Return the attempt to the caller before emitting any event.
    await Promise.resolve();
    if (method.kind === 'digits') return this.#joinByCode(method.addresses, method.clusterId);
    try {
      await this.#search(await searchFor(method));
    } catch (cause) {
      this.#fail(describeFailure(cause));
    }
  }

  async #joinByCode(addresses: readonly Address[], clusterId: string | null): Promise<void> {
    const progress = membershipMessage('contacting', { addresses: addresses.map(formatAddress).join(', ') });
    this.#emit({ phase: 'connecting', ...progress });
    let last: MembershipMessage = membershipMessage('shopNoLongerVisible');
    for (const address of addresses) {
      const result = await this.#tryAddress(address, { way: 'digits', clusterId });
      if (this.#isCancelled() || result.kind === 'in') return;
      last =
        result.kind === 'no' ? membershipMessage('joinRefused', { refusal: result.refusal }) : result.detail;
      // A member responded. Trying another would give an attacker a second guess.
      if (result.kind === 'no') break;
    }
    this.#fail(last);
  }

  async #search(search: Search): Promise<void> {
    let unknown = 0;
    while (!this.#isCancelled()) {
      const addresses = this.#addressesFor(search);
      let waitMs = ROUND_MS;
      let reason: LocalMembershipMessage | null = null;
      this.#emit({ phase: 'connecting', ...waitingMessage(search, null) });
      for (const address of addresses) {
        const result = await this.#tryAddress(address, search.credential);
        if (this.#isCancelled() || result.kind === 'in') return;
        if (result.kind === 'connectFailed') continue;
        const { refusal } = result;
        if (refusal.code === 'otherShop') continue;
        reason = membershipMessage('joinRefused', { refusal });
        if (refusal.code === 'unknownInvitation') unknown += 1;
        if (!RETRYABLE_CODES.includes(refusal.code) || unknown >= MAX_UNKNOWN_INVITATION_REFUSALS) {
          this.#fail(reason);
          return;
        }
        waitMs = Math.max(waitMs, refusal.waitMs ?? 0);
      }
      this.#emit({ phase: 'connecting', ...waitingMessage(search, reason) });
      await this.#pause(waitMs, reason === null);
    }
  }

  /** Discovered peers plus the invitation's addresses. Each must still authenticate. */
  #addressesFor({ credential, hints }: Search): readonly Address[] {
    const members = this.#ports.discoveredPeers().filter(({ clusterId }) => {
      return clusterId !== null && (credential.clusterId === null || clusterId === credential.clusterId);
    });
    const discovered = members.flatMap(({ hosts, port }) => hosts.map((host) => ({ host, port })));
    const all = new Map([...discovered, ...hints].map((address) => [formatAddress(address), address]));
    return [...all.values()];
  }

  async #tryAddress(address: Address, credential: JoinCredential): Promise<DialResult> {
    const { addresses, save, dial = startJoin } = this.#ports;
    const identity = this.#ports.identity();
    try {
      this.#handshake = await dial(address, identity, {
        node: identity.node,
        name: this.#name,
        addresses: addresses(),
        credential,
        save,
        showDigits: (comparison) => this.#emit({ phase: 'compare', ...comparison }),
      });
    } catch (cause) {
      return { kind: 'connectFailed', detail: describeFailure(cause) };
    }
    if (this.#cancelled) this.#handshake.cancel();
    const outcome = await this.#handshake.outcome;
    this.#handshake = null;
    if (!outcome.ok && outcome.refusal.code === 'removedId') await this.#ports.renewIdentity();
    if (!outcome.ok) return { kind: 'no', refusal: outcome.refusal };
    this.#ports.onJoined();
    return { kind: 'in' };
  }

  /** @param wakeOnDiscovery whether discovering a peer ends the pause */
  #pause(ms: number, wakeOnDiscovery: boolean): Promise<void> {
    return new Promise((resolve) => {
      const unwatch = wakeOnDiscovery ? this.#ports.watchDiscovery(() => this.#wakeUp()) : () => undefined;
      const timer = setTimeout(() => this.#wakeUp(), ms);
      this.#wakeUp = () => {
        clearTimeout(timer);
        unwatch();
        resolve();
      };
      if (this.#cancelled) this.#wakeUp();
    });
  }

  #isCancelled(): boolean {
    return this.#cancelled;
  }

  #fail(detail: MembershipMessage): void {
    if (!this.#cancelled) this.#emit({ phase: 'failed', ...detail });
  }

  #emit(state: JoinProgress): void {
    if (!this.#cancelled) this.#events.onProgress(state);
  }
}

/** Rejects with KeyFileError or InvitationError. */
async function searchFor(method: Exclude<JoinMethod, { kind: 'digits' }>): Promise<Search> {
  if (method.kind === 'keyFile') {
    const { clusterId, authority, id, secret, shop } = await readKeyFile(method.path);
    const bytes = Buffer.from(secret, 'base64url');
    return { credential: { way: 'secret', clusterId, authority, id, secret: bytes }, hints: [], shop };
  }
  const parsed = parseInvitation(method.text);
  if (!parsed.ok) throw new InvitationError(parsed);
  const { authority, id, secret, addresses, shop } = parsed.invitation;
  return { credential: { way: 'secret', clusterId: null, authority, id, secret }, hints: addresses, shop };
}

/** Invalid invitation text. Carries a translatable form of its message. */
class InvitationError extends Error {
  override readonly name = 'InvitationError';
  readonly detail: MembershipMessage;

  constructor({ message, reason }: MembershipMessage) {
    super(message);
    this.detail = { message, reason };
  }
}

function describeFailure(cause: unknown): MembershipMessage {
  if (cause instanceof InvitationError || cause instanceof JoinDialError) return cause.detail;
  const { message, reason } = thrownToReport(cause);
  return reason === undefined ? { message } : membershipMessage('error', { error: reason });
}

function waitingMessage({ shop }: Search, reason: LocalMembershipMessage | null): MembershipMessage {
  return reason === null
    ? membershipMessage('waitingForResponse', { shop })
    : membershipMessage('waitingToJoin', { shop, reason: reason.reason });
}
