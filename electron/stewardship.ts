/**
 * Wires up the membership tasks that run next to a replica: announcing addresses, admitting joiners, rotating
 * the CA, managing voters and shutting down gracefully.
 */
import type { Finding } from '../shared/contract/health.ts';
import { type Action, type Managed, type Membership } from '../shared/contract/membership.ts';
import { admit } from './admission.ts';
import { draw } from './invitations.ts';
import { isCopy } from './links/boot.ts';
import type { Address, Hello, Links, Peer, RefusalCode } from './links/types.ts';
import type { Logger } from './logging/logger.ts';
import { manageMember } from './member-actions.ts';
import type { Aside } from './membership/asides.ts';
import { createAuthority } from './membership/identity/authority.ts';
import type { AuthorityKey, KeyStore } from './membership/identity/key-store.ts';
import { publicKeyOf } from './membership/identity/keys.ts';
import type { Believed } from './membership/identity/trust.ts';
import { signAsAuthority } from './membership/joining/authority-proof.ts';
import { keyOfCertificate, publicKeyIn } from './membership/joining/certificate-key.ts';
import { Desk } from './membership/joining/desk.ts';
import { refusalSentence } from './membership/joining/refusal.ts';
import { hasExpired, isBuried, memberOf } from './membership/roster/roster.ts';
import { Steward } from './membership/steward.ts';
import { Succession } from './membership/succession.ts';
import { TokenBuckets } from './rations/token-buckets.ts';
import type { Replica } from './replica/replica.ts';
import type { WireMessage } from './replica/wire.ts';
import { Whereabouts, type WhereaboutsOptions } from './whereabouts.ts';

export type StewardshipOptions = WhereaboutsOptions &
  Readonly<{
    authorities: readonly AuthorityKey[];
    store: KeyStore;
    /**
     * The trust state for verifying peers: the roster, plus anything this node knew that the log has not
     * replayed yet.
     */
    believed: () => Believed;
    replica: Pick<
      Replica,
      | 'core'
      | 'appliedTerm'
      | 'peers'
      | 'helpers'
      | 'rules'
      | 'knownRules'
      | 'raise'
      | 'reconfigure'
      | 'handOver'
      | 'stepDown'
      | 'listen'
      | 'tell'
      | 'submit'
      | 'age'
    >;
    links: Pick<Links<WireMessage>, 'disconnect'>;
    /** Called when health changes. */
    changed: () => void;
    log: Logger;
  }>;

export class Stewardship {
  readonly desk: Desk;
  readonly #options: StewardshipOptions;
  readonly #node: string;
  readonly #whereabouts: Whereabouts;
  readonly #steward: Steward;
  readonly #succession: Succession;
  readonly #keys = new Map<number, string>();
  /** The boot from each peer's latest handshake. */
  readonly #boots = new Map<string, Hello['boot']>();
  /** The latest CA certificate that open connections were checked against. */
  #authority: string | undefined;
  #quitting = false;

  constructor(options: StewardshipOptions) {
    this.#options = options;
    this.#node = options.identity.node;
    for (const { generation, privateKey } of options.authorities) this.#keys.set(generation, privateKey);
    const { roster, replica, links } = options;
    this.#whereabouts = new Whereabouts(options);
    this.#steward = new Steward({
      self: this.#node,
      view: () => replica.core,
      appliedTerm: () => replica.appliedTerm,
      roster,
      connected: () => links.connected(),
      stalled: (peer) => replica.peers.get(peer)?.stalled ?? false,
      damaged: (peer) => replica.peers.get(peer)?.damaged ?? false,
      reconfigure: (change) => replica.reconfigure(change),
      handOver: (to) => replica.handOver(to),
      versions: () => ({ inForce: replica.rules, known: replica.knownRules, age: replica.age }),
      raise: (to) => replica.raise(to),
      // Best effort: the leader samples again in an hour, and hours without a majority go unrecorded.
      sample: (online) => void options.submit({ type: 'roster.sample', online }).catch(() => undefined),
      now: () => performance.now(),
    });
    this.#succession = this.#createSuccession();
    this.desk = this.#createDesk();
    this.rosterChanged();
  }

  /** Whether this workstation is about to stop or sleep. Sent in every hello. */
  get quitting(): boolean {
    return this.#quitting;
  }

  /** The other members and where to dial them. */
  peers(): readonly Peer[] {
    return this.#whereabouts.peers();
  }

  isMembersHost(host: string): boolean {
    return this.#whereabouts.isMembersHost(host);
  }

  /** This workstation's addresses, best first. May be newer than the log. */
  get addresses(): readonly Address[] {
    return this.#whereabouts.lately;
  }

  /** @param bound the transport's listen address */
  start(bound: Address): void {
    this.#whereabouts.start(bound);
  }

  /** Call about twice a second. */
  tick(): void {
    if (this.#whereabouts.isStarted) this.#tick();
  }

  /** Disconnects removed members immediately and updates peer addresses. */
  rosterChanged(): void {
    const { roster, ended } = this.#options;
    if (isBuried(roster(), this.#node)) return ended('removed');
    this.#cutOff();
    this.#whereabouts.rosterChanged();
    this.#succession.tick();
  }

  up(peer: string, hello: Hello, remoteAddress: string): void {
    this.#boots.set(peer, hello.boot);
    this.#whereabouts.connected(peer, { host: remoteAddress, port: hello.link.port });
    if (hello.quitting) this.#steward.quits(peer, true);
    else this.#steward.isBack(peer);
  }

  aside(from: string, aside: Aside): void {
    switch (aside.type) {
      case 'quitting':
        return this.#steward.quits(from, aside.quitting);
      case 'dialBack':
        this.#whereabouts.dialledBack(from, aside.reached);
        return this.#options.changed();
      case 'introduction':
        return this.#whereabouts.tryAt(aside.member, aside.address);
      case 'authorityKey':
      case 'authorityWanted':
        return this.#succession.receive(from, aside);
    }
  }

  /** Handles a peer's refusal of this node. */
  refused(peer: string | null, code: RefusalCode): void {
    // Ignore unauthenticated peers.
    if (peer !== null && (code === 'removed' || code === 'copy')) this.#options.ended(code);
  }

  /** @param operator the selected operator's name, if any */
  manage(action: Action, operator?: string): Promise<Managed> {
    const { roster, replica, submit, founding } = this.#options;
    const { requests } = this.desk;
    return manageMember(
      {
        self: this.#node,
        roster,
        isConnected: (id) => replica.helpers.has(id),
        find: (id, address) => this.#whereabouts.find(id, address),
        submit: (command) => submit(command, operator),
        decide: (id, approved) =>
          approved ? requests.approve(id, this.#node, operator) : requests.decline(id),
        draw: (kind, forMs) => {
          const { shop, clusterId } = founding;
          const newest = roster().authorities.at(-1)?.certificate ?? '';
          const authority = keyOfCertificate(Buffer.from(newest, 'base64')) ?? '';
          const others = this.peers().flatMap(({ addresses }) => addresses.slice(0, 1));
          const addresses = [...this.#whereabouts.own(), ...others];
          return draw(kind, { shop, clusterId, authority, addresses }, forMs);
        },
      },
      action,
    );
  }

  membership(): Membership {
    const { roster, replica } = this.#options;
    const { age } = replica;
    return {
      requests: this.desk.requests.list().map(({ id, name, host, digits }) => ({ id, name, host, digits })),
      invitations: roster()
        .invitations.filter((one) => !hasExpired(one, age) && one.usesLeft !== 0)
        .map(({ id, label, kind, usesLeft, until }) => ({ id, label, kind, usesLeft, leftMs: until - age })),
      reasons: [...this.#steward.reasons],
    };
  }

  /** Health warnings about this workstation's reachability. */
  findings(): readonly Finding[] {
    return this.#whereabouts.findings();
  }

  /** Call before the system suspends. */
  sleep(): void {
    this.#sayQuitting(true);
    this.#options.replica.stepDown();
  }

  /** Call after the system resumes. */
  wake(): void {
    this.#options.replica.listen();
    this.#options.discovery?.refresh();
    this.#sayQuitting(false);
  }

  /**
   * Transfers this node's vote and leadership. Resolves when there is nothing more to transfer, or after
   * `withinMs`.
   */
  async retire(withinMs: number): Promise<void> {
    const until = performance.now() + withinMs;
    this.desk.stop();
    this.#sayQuitting(true);
    while (performance.now() < until && this.#steward.canBeRelieved) {
      this.#tick();
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  /** Resolves once pending writes have finished. */
  stop(): Promise<void> {
    this.desk.stop();
    this.#whereabouts.stop();
    return this.#succession.stop();
  }

  /**
   * Rechecks open connections, which are otherwise verified only at the handshake. A CA key can sign any ID,
   * so a CA rotation also closes connections from unknown IDs; a legitimate new member redials and is
   * verified again. Connections from a superseded boot of a cloned disk are closed too.
   */
  #cutOff(): void {
    const { links } = this.#options;
    const believed = this.#options.believed();
    const authority = believed.authorities.at(-1)?.certificate;
    const isAnother = authority !== this.#authority;
    this.#authority = authority;
    for (const peer of links.connected()) {
      const [member, boot] = [memberOf(believed, peer), this.#boots.get(peer)];
      if (isBuried(believed, peer)) links.disconnect(peer, 'removed');
      else if (isAnother && member === null) links.disconnect(peer, 'refused');
      else if (member !== null && boot !== undefined && isCopy(member.boot, boot))
        links.disconnect(peer, 'copy');
    }
  }

  #tick(): void {
    if (this.#steward.tick()) this.#options.changed();
    this.#succession.tick();
    if (this.#quitting) this.#sayQuitting(true);
    else void this.#whereabouts.arrive();
  }

  #sayQuitting(quitting: boolean): void {
    this.#quitting = quitting;
    this.#steward.quits(this.#node, quitting);
    for (const peer of this.#options.links.connected())
      this.#options.replica.tell(peer, { type: 'quitting', quitting });
  }

  #createSuccession(): Succession {
    const { roster, replica, links, store, founding, submit, log } = this.#options;
    return new Succession({
      roster,
      leads: () => replica.core.role === 'leader',
      appliedOwnTerm: () => replica.appliedTerm === replica.core.term,
      connected: () => links.connected(),
      tell: (to, aside) => replica.tell(to, aside),
      submit,
      keyOf: (generation) => this.#keys.get(generation) ?? null,
      keep: async (generation, privateKey) => {
        await store.writeAuthority({ generation, privateKey });
        this.#keys.set(generation, privateKey);
      },
      belongs: (privateKey, certificate) => isKeyOf(privateKey, certificate),
      create: ({ authorities }) => {
        const generation = authorities.at(-1)?.generation ?? 0;
        const parent = { generation, privateKey: this.#keys.get(generation) ?? '' };
        return createAuthority({ clusterId: founding.clusterId, generation: generation + 1, parent });
      },
      failed: (cause) => log.warn({ err: cause }, 'Could not rotate the cluster CA.'),
    });
  }

  #createDesk(): Desk {
    const { founding, roster, submit, changed, log } = this.#options;
    const { clusterId, shop } = founding;
    const authority = () => this.#succession.signer();
    // Rate-limit the log, since anyone can send join requests.
    const told = new TokenBuckets({ burst: 20, perSecond: 1 / 60 });
    return new Desk({
      shop: () => {
        const own = memberOf(roster(), this.#node);
        if (own === null || own.leaving !== null || this.#quitting) return null;
        const authorities = roster().authorities.map(({ certificate }) => certificate);
        return { clusterId, shop, member: own.name, authorities };
      },
      sign: (transcript) => {
        const key = authority();
        return key === null ? null : signAsAuthority(key.privateKey, transcript);
      },
      verifierOf: (id) => roster().invitations.find((one) => one.id === id)?.verifier ?? null,
      admit: (applicant, consent, publicKey, operator) =>
        admit({ founding, roster, authority, submit }, applicant, consent, publicKey, operator),
      changed,
      ended: (host, outcome) => {
        if (outcome.ok || !told.admits(host, performance.now())) return;
        log.warn(`Rejected a join request from ${host}: ${refusalSentence(outcome.refusal)}`);
      },
      now: () => performance.now(),
    });
  }
}

function isKeyOf(privateKey: string, certificate: string): boolean {
  try {
    const own = Buffer.from(publicKeyOf(privateKey), 'base64');
    return publicKeyIn(Buffer.from(certificate, 'base64'))?.equals(own) ?? false;
  } catch {
    return false;
  }
}
