/**
 * All of membership that runs beside a member's replica: says where this workstation is, lets others in, keeps the
 * authority, decides who votes while it leads, and leaves in good order. Here the parts of `membership/` meet.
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
    /** What links are judged by: the roster, or more where the log is behind what this node knew. */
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
    /** Health changed. */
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
  /** With which each peer's link was opened last. */
  readonly #boots = new Map<string, Hello['boot']>();
  /** The certificate of the newest authority that links were judged by. */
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
      // Whoever leads in an hour samples again; of an hour without a majority nothing is remembered.
      sample: (online) => void options.submit({ type: 'roster.sample', online }).catch(() => undefined),
      now: () => performance.now(),
    });
    this.#succession = this.#createSuccession();
    this.desk = this.#createDesk();
    this.rosterChanged();
  }

  /** Whether this workstation is about to go: told with each hello. */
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

  /** Where this workstation listens, likeliest first; the log may not know yet. */
  get addresses(): readonly Address[] {
    return this.#whereabouts.lately;
  }

  /** Links listen there. */
  start(bound: Address): void {
    this.#whereabouts.start(bound);
  }

  /** To be called about twice a second. */
  tick(): void {
    if (this.#whereabouts.isStarted) this.#tick();
  }

  /** The roster changed: who was removed is cut off at once, open sockets included. */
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

  /** Somebody of the shop refused this node. */
  refused(peer: string | null, code: RefusalCode): void {
    // Who proves nothing has no say.
    if (peer !== null && (code === 'removed' || code === 'copy')) this.#options.ended(code);
  }

  /** @param operator the name of whoever asks, where one was picked */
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

  /** What somebody should read about this workstation's place on the LAN. */
  findings(): readonly Finding[] {
    return this.#whereabouts.findings();
  }

  /** This computer is about to sleep. */
  sleep(): void {
    this.#sayQuitting(true);
    this.#options.replica.stepDown();
  }

  /** It is back. */
  wake(): void {
    this.#options.replica.listen();
    this.#options.discovery?.refresh();
    this.#sayQuitting(false);
  }

  /** Gives seat and lead to whoever stays; resolves when nobody more can take them, or after that many ms. */
  async retire(withinMs: number): Promise<void> {
    const until = performance.now() + withinMs;
    this.desk.stop();
    this.#sayQuitting(true);
    while (performance.now() < until && this.#steward.canBeRelieved) {
      this.#tick();
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  /** Resolves when it writes nothing any more. */
  stop(): Promise<void> {
    this.desk.stop();
    this.#whereabouts.stop();
    return this.#succession.stop();
  }

  /**
   * Links are judged when they open. Who holds an authority's key can open one under any id, so with another authority those of
   * unknown ids are closed, too: a member that this node has yet to hear of dials again, and is judged anew. So is the link of a boot that
   * another one of the same disk has overtaken.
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
    // Anybody can knock, without end.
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
