/**
 * Joins a shop. A join by code is tried once, since each try gives a man in the middle another guess. A join
 * with a secret retries all candidate members in rounds until it succeeds or is permanently refused.
 */
import { formatAddress } from '../shared/contract/address.ts';
import type { Joining } from '../shared/contract/membership.ts';
import {
  type MembershipSaid,
  type MembershipSaidHere,
  memberSaid,
} from '../shared/contract/membership-words.ts';
import { causeSaid } from '../shared/contract/troubles.ts';
import type { Sighting } from './discovery/types.ts';
import { JoinDialError } from './links/joins.ts';
import type { Address } from './links/types.ts';
import type { Claim } from './membership/joining/candidate.ts';
import { parseInvitation } from './membership/joining/invitation.ts';
import { type Join, joinAt, type JoinOptions } from './membership/joining/join.ts';
import { readKeyFile } from './membership/joining/key-file.ts';
import type { Refusal, RefusalCode } from './membership/joining/refusal.ts';
import type { Prospect } from './prospect.ts';

/** Delay between rounds. Discovering a peer ends it early. */
const ROUND_MS = 2_000;
/**
 * Number of unknown-invitation refusals before giving up, since a member may have missed the invitation's
 * creation. Below the members' per-address lockout threshold.
 */
const UNKNOWN_ROUNDS = 3;

/** Refusals that an unattended join retries. */
const PASSING: readonly RefusalCode[] = [
  ...(['busy', 'noMajority', 'failed', 'timedOut', 'connectionLost', 'tooManyAttempts'] as const),
  // These are specific to one member; another may accept.
  ...(['otherShop', 'updateMember', 'malformed', 'unknownInvitation'] as const),
];

export type Way =
  | Readonly<{ kind: 'digits'; clusterId: string | null; addresses: readonly Address[] }>
  | Readonly<{ kind: 'invitation'; text: string }>
  | Readonly<{ kind: 'keyFile'; path: string }>;

/** A running join attempt. */
export type Attempt = Readonly<{
  /** Confirms that both screens show the same code. */
  confirm: () => void;
  cancel: () => void;
}>;

export type AttemptEvents = Readonly<{
  joining: (state: Joining) => void;
}>;

export type NewcomerPorts = Readonly<{
  prospect: Prospect;
  /** The addresses at which this node will accept peers. */
  addresses: () => readonly Address[];
  seen: () => readonly Sighting[];
  /** Subscribes to changes of `seen`. Returns an unsubscribe function. */
  watchSeen: (listener: () => void) => () => void;
  save: JoinOptions['save'];
  /** Called once the membership has been saved. */
  joined: () => void;
  dial?: typeof joinAt;
}>;

/** The shop to look for and the secret to present. */
type Search = Readonly<{
  claim: Extract<Claim, { way: 'secret' }>;
  hints: readonly Address[];
  shop: string | null;
}>;

type Try =
  | Readonly<{ kind: 'in' }>
  | Readonly<{ kind: 'no'; refusal: Refusal }>
  | Readonly<{ kind: 'nobody'; said: MembershipSaid }>;

/** Starts a join attempt. Progress and failures are reported through `events`. */
export function startJoining(ports: NewcomerPorts, way: Way, name: string, events: AttemptEvents): Attempt {
  const newcomer = new Newcomer(ports, name, events);
  void newcomer.run(way);
  return newcomer;
}

class Newcomer implements Attempt {
  readonly #ports: NewcomerPorts;
  readonly #name: string;
  readonly #events: AttemptEvents;
  #join: Join | null = null;
  #cancelled = false;
  #wakeUp: () => void = () => undefined;

  constructor(ports: NewcomerPorts, name: string, events: AttemptEvents) {
    this.#ports = ports;
    this.#name = name;
    this.#events = events;
  }

  readonly confirm = (): void => this.#join?.confirm();

  readonly cancel = (): void => {
    this.#cancelled = true;
    this.#join?.cancel();
    this.#wakeUp();
  };

  async run(way: Way): Promise<void> {
    // Return the attempt to the caller before emitting any event.
    await Promise.resolve();
    if (way.kind === 'digits') return this.#byDigits(way.addresses, way.clusterId);
    try {
      await this.#search(await searchFor(way));
    } catch (cause) {
      this.#failed(saidBy(cause));
    }
  }

  async #byDigits(addresses: readonly Address[], clusterId: string | null): Promise<void> {
    const asking = memberSaid('asking', { addresses: addresses.map(formatAddress).join(', ') });
    this.#say({ phase: 'connecting', ...asking });
    let last: MembershipSaid = memberSaid('outOfSight');
    for (const address of addresses) {
      const result = await this.#try(address, { way: 'digits', clusterId });
      if (this.#isOver() || result.kind === 'in') return;
      last = result.kind === 'no' ? memberSaid('notLetIn', { refusal: result.refusal }) : result.said;
      // A member responded. Trying another would give an attacker a second guess.
      if (result.kind === 'no') break;
    }
    this.#failed(last);
  }

  async #search(search: Search): Promise<void> {
    let unknown = 0;
    while (!this.#isOver()) {
      const addresses = this.#addressesFor(search);
      let waitMs = ROUND_MS;
      let why: MembershipSaidHere | null = null;
      this.#say({ phase: 'connecting', ...waitingFor(search, null) });
      for (const address of addresses) {
        const result = await this.#try(address, search.claim);
        if (this.#isOver() || result.kind === 'in') return;
        if (result.kind === 'nobody') continue;
        const { refusal } = result;
        if (refusal.code === 'otherShop') continue;
        why = memberSaid('notLetIn', { refusal });
        if (refusal.code === 'unknownInvitation') unknown += 1;
        if (!PASSING.includes(refusal.code) || unknown >= UNKNOWN_ROUNDS) {
          this.#failed(why);
          return;
        }
        waitMs = Math.max(waitMs, refusal.waitMs ?? 0);
      }
      this.#say({ phase: 'connecting', ...waitingFor(search, why) });
      await this.#pause(waitMs, why === null);
    }
  }

  /** Discovered peers plus the invitation's addresses. Each must still authenticate. */
  #addressesFor({ claim, hints }: Search): readonly Address[] {
    const members = this.#ports.seen().filter(({ clusterId }) => {
      return clusterId !== null && (claim.clusterId === null || clusterId === claim.clusterId);
    });
    const seen = members.flatMap(({ hosts, port }) => hosts.map((host) => ({ host, port })));
    const all = new Map([...seen, ...hints].map((address) => [formatAddress(address), address]));
    return [...all.values()];
  }

  async #try(address: Address, claim: Claim): Promise<Try> {
    const { prospect, addresses, save, dial = joinAt } = this.#ports;
    try {
      this.#join = await dial(address, prospect, {
        node: prospect.node,
        name: this.#name,
        addresses: addresses(),
        claim,
        save,
        compare: (shown) => this.#say({ phase: 'compare', ...shown }),
      });
    } catch (cause) {
      return { kind: 'nobody', said: saidBy(cause) };
    }
    if (this.#cancelled) this.#join.cancel();
    const outcome = await this.#join.outcome;
    this.#join = null;
    if (!outcome.ok) return { kind: 'no', refusal: outcome.refusal };
    this.#ports.joined();
    return { kind: 'in' };
  }

  /** @param wakeOnDiscovery whether discovering a peer ends the pause */
  #pause(ms: number, untilSeen: boolean): Promise<void> {
    return new Promise((resolve) => {
      const unwatch = untilSeen ? this.#ports.watchSeen(() => this.#wakeUp()) : () => undefined;
      const timer = setTimeout(() => this.#wakeUp(), ms);
      this.#wakeUp = () => {
        clearTimeout(timer);
        unwatch();
        resolve();
      };
      if (this.#cancelled) this.#wakeUp();
    });
  }

  #isOver(): boolean {
    return this.#cancelled;
  }

  #failed(said: MembershipSaid): void {
    if (!this.#cancelled) this.#say({ phase: 'failed', ...said });
  }

  #say(state: Joining): void {
    if (!this.#cancelled) this.#events.joining(state);
  }
}

/** Rejects with KeyFileError or InvitationError. */
async function searchFor(way: Exclude<Way, { kind: 'digits' }>): Promise<Search> {
  if (way.kind === 'keyFile') {
    const { clusterId, authority, id, secret, shop } = await readKeyFile(way.path);
    const bytes = Buffer.from(secret, 'base64url');
    return { claim: { way: 'secret', clusterId, authority, id, secret: bytes }, hints: [], shop };
  }
  const parsed = parseInvitation(way.text);
  if (!parsed.ok) throw new InvitationError(parsed);
  const { authority, id, secret, addresses, shop } = parsed.invitation;
  return { claim: { way: 'secret', clusterId: null, authority, id, secret }, hints: addresses, shop };
}

/** Invalid invitation text. Carries a translatable form of its message. */
class InvitationError extends Error {
  override readonly name = 'InvitationError';
  readonly said: MembershipSaid;

  constructor({ sentence, why }: MembershipSaid) {
    super(sentence);
    this.said = { sentence, why };
  }
}

function saidBy(cause: unknown): MembershipSaid {
  if (cause instanceof InvitationError || cause instanceof JoinDialError) return cause.said;
  const { message, why } = causeSaid(cause);
  return why === undefined ? { sentence: message } : memberSaid('trouble', { trouble: why });
}

function waitingFor({ shop }: Search, why: MembershipSaidHere | null): MembershipSaid {
  return why === null ? memberSaid('answers', { shop }) : memberSaid('gettingIn', { shop, why: why.why });
}
