/**
 * Wires up the membership tasks that run next to a replica: announcing addresses, admitting joiners, rotating
 * the CA, managing voters and shutting down gracefully.
 */
import type { HealthWarning } from '#shared/contract/health.ts';
import {
  type MembershipAction,
  type MembershipResult,
  type Membership,
} from '#shared/contract/membership.ts';
import { admit } from './admission.ts';
import { createInvitation } from './invitations.ts';
import type { Channel } from '../transport/channel.ts';
import type { Address, Hello, Transport, Peer, RejectionCode } from '../transport/types.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { manageMember } from './member-actions.ts';
import { ControlMessage, type SendControlMessage } from '../membership/control-messages.ts';
import { createAuthority } from '../membership/identity/authority.ts';
import type { AuthorityKey, KeyStore } from '../membership/identity/key-store.ts';
import { publicKeyOf } from '../membership/identity/keys.ts';
import type { TrustState } from '../membership/identity/trust.ts';
import { signAsAuthority } from '../membership/joining/authority-proof.ts';
import { certificateKeyFingerprint, extractPublicKey } from '../membership/joining/certificate-key.ts';
import { JoinServer, type JoinServerPorts } from '../membership/joining/join-server.ts';
import { formatJoinRejection } from '../membership/joining/rejection.ts';
import { hasExpired, isRevoked, findMember } from '../membership/roster/roster.ts';
import { VoterManager } from '../membership/voter-manager.ts';
import { CaRotation } from '../membership/ca-rotation.ts';
import { TokenBuckets } from '../../platform/rate-limit/token-buckets.ts';
import type { Replica } from '../replica/replica.ts';
import type { WireMessage } from '../replica/wire.ts';
import { PeerLocator, type PeerLocatorOptions } from './peer-locator.ts';
import type { Author } from '#shared/domain/access/permissions.ts';

export type MembershipServiceOptions = PeerLocatorOptions &
  Pick<JoinServerPorts, 'answerOther'> &
  Readonly<{
    authorities: readonly AuthorityKey[];
    store: KeyStore;
    /**
     * The trust state for verifying peers: the roster, plus anything this node knew that the log has not
     * replayed yet.
     */
    trusted: () => TrustState;
    replica: Pick<
      Replica,
      | 'core'
      | 'appliedTerm'
      | 'peers'
      | 'healthyPeers'
      | 'reconfigure'
      | 'transferLeadership'
      | 'stepDown'
      | 'deferElection'
      | 'submit'
      | 'age'
    >;
    transport: Pick<Transport<WireMessage>, 'disconnect'>;
    channel: Channel;
    hasWrongClock: (id: string) => boolean;
    /** Called if this node was removed or is a clone. It must stop. */
    onEnded: (reason: 'removed' | 'copy') => void;
    /** Called when health changes. */
    onChange: () => void;
    log: Logger;
  }>;

/** Operating systems allow about two seconds between announcing a suspend and carrying it out. */
const SLEEP_HANDOVER_MS = 1_000;

export class MembershipService {
  readonly joinServer: JoinServer;
  readonly #options: MembershipServiceOptions;
  readonly #node: string;
  readonly #send: SendControlMessage;
  readonly #locator: PeerLocator;
  readonly #voterManager: VoterManager;
  readonly #caRotation: CaRotation;
  readonly #keys = new Map<number, string>();
  /** The boot from each peer's latest handshake. */
  readonly #boots = new Map<string, Hello['boot']>();
  /** The latest CA certificate that open connections were checked against. */
  #authority: string | undefined;
  #quitting = false;
  #stopped = false;
  /** The number of connected peers when they were last announced, or null if one has connected since. */
  #announcedPeers: number | null = null;

  constructor(options: MembershipServiceOptions) {
    this.#options = options;
    this.#node = options.identity.node;
    for (const { generation, privateKey } of options.authorities) this.#keys.set(generation, privateKey);
    const { roster, replica, transport, channel } = options;
    this.#send = channel.defineMessage('control', ControlMessage, (...args) => this.#receive(...args)).send;
    this.#locator = new PeerLocator(options, this.#send);
    this.#voterManager = new VoterManager({
      self: this.#node,
      view: () => replica.core,
      appliedTerm: () => replica.appliedTerm,
      roster,
      connected: () => transport.connected(),
      stalled: (peer) => replica.peers.get(peer)?.stalled ?? false,
      damaged: (peer) => replica.peers.get(peer)?.damaged ?? false,
      hasWrongClock: options.hasWrongClock,
      reconfigure: (change) => replica.reconfigure(change),
      transferLeadership: (to) => replica.transferLeadership(to),
      // Best effort: the leader samples again in an hour, and hours without a majority go unrecorded.
      sample: (online) =>
        void options.submit({ type: 'roster.recordPresence', online }).catch(() => undefined),
      now: () => performance.now(),
    });
    this.#caRotation = this.#createCaRotation();
    this.joinServer = this.#createJoinServer();
    this.rosterChanged();
  }

  /** Whether this workstation is about to stop or sleep. Sent in every hello. */
  get quitting(): boolean {
    return this.#quitting;
  }

  /** Whether a member last said that it is quitting or going to sleep. */
  hasQuit(id: string): boolean {
    return this.#voterManager.isQuitting(id);
  }

  /** The other members and where to dial them. */
  peers(): readonly Peer[] {
    return this.#locator.peers();
  }

  /** The boot under which a peer is connected, or null if it is not. */
  connectedBoot(peer: string): Hello['boot'] | null {
    return this.#options.transport.connected().has(peer) ? (this.#boots.get(peer) ?? null) : null;
  }

  isMemberHost(host: string): boolean {
    return this.#locator.isMemberHost(host);
  }

  /** This workstation's addresses, best first. May be newer than the log. */
  get addresses(): readonly Address[] {
    return this.#locator.cachedAddresses;
  }

  /** Call as soon as the transport listens, without waiting for the replay. */
  listening(bound: Address): void {
    this.#locator.start(bound);
  }

  /** Call about twice a second. */
  periodicTick(): void {
    if (this.#locator.isStarted && !this.#stopped) this.#tick();
  }

  /** Disconnects removed members immediately and updates peer addresses. */
  rosterChanged(): void {
    const { roster, onEnded } = this.#options;
    if (isRevoked(roster(), this.#node)) return onEnded('removed');
    this.#disconnectUntrusted();
    this.#locator.rosterChanged();
    this.#caRotation.tick();
  }

  peerConnected(peer: string, hello: Hello, remoteAddress: string): void {
    this.#announcedPeers = null;
    this.#boots.set(peer, hello.boot);
    this.#locator.connected(peer, { host: remoteAddress, port: hello.peerAddress.port });
    if (hello.quitting) this.#voterManager.setQuitting(peer, true);
    else this.#voterManager.markRestarted(peer);
  }

  #receive(from: string, message: ControlMessage): void {
    switch (message.type) {
      case 'quitting':
        this.#voterManager.setQuitting(from, message.quitting);
        // The sender may be gone by the next tick.
        return this.#manageVoters();
      case 'peers':
        return this.#voterManager.setPeersOf(from, message.peers);
      case 'dialBack':
        this.#locator.onDialBackResult(from, message.reached);
        return this.#options.onChange();
      case 'introduction':
        return this.#locator.preferAddress(message.member, message.address);
      case 'authorityKey':
      case 'authorityWanted':
        return this.#caRotation.receive(from, message);
    }
  }

  /** Handles a peer's refusal of this node. */
  refused(peer: string | null, code: RejectionCode): void {
    // Ignore unauthenticated peers.
    if (peer !== null && (code === 'removed' || code === 'copy')) this.#options.onEnded(code);
  }

  manage(action: MembershipAction, author?: Author): Promise<MembershipResult> {
    const { roster, replica, submit, bootstrap } = this.#options;
    const { requests } = this.joinServer;
    return manageMember(
      {
        self: this.#node,
        roster,
        isConnected: (id) => replica.healthyPeers.has(id),
        find: (id, address) => this.#locator.find(id, address),
        submit: (command) => submit(command, author),
        decide: (id, approved) =>
          approved ? requests.approve(id, this.#node, author) : requests.decline(id),
        createInvitation: (kind, ttlMs) => {
          const { shop, clusterId } = bootstrap;
          const newest = roster().authorities.at(-1)?.certificate ?? '';
          const authority = certificateKeyFingerprint(Buffer.from(newest, 'base64')) ?? '';
          const others = this.peers().flatMap(({ addresses }) => addresses.slice(0, 1));
          const addresses = [...this.#locator.ownAddresses(), ...others];
          return createInvitation(kind, { shop, clusterId, authority, addresses }, ttlMs);
        },
      },
      action,
    );
  }

  membership(): Membership {
    const { roster, replica } = this.#options;
    const { age } = replica;
    return {
      requests: this.joinServer.requests
        .list()
        .map(({ id, name, host, digits }) => ({ id, name, host, digits })),
      invitations: roster()
        .invitations.filter((invitation) => !hasExpired(invitation, age) && invitation.usesLeft !== 0)
        .map(({ id, label, kind, usesLeft, until }) => ({ id, label, kind, usesLeft, leftMs: until - age })),
      reasons: [...this.#voterManager.reasons],
    };
  }

  /** Health warnings about this workstation's reachability. */
  warnings(): readonly HealthWarning[] {
    return this.#locator.warnings();
  }

  /** Call before the system suspends. The handover is best effort, because the system does not wait for it. */
  sleep(): void {
    void this.handOver(SLEEP_HANDOVER_MS).then(() => {
      if (this.#quitting && !this.#stopped) this.#options.replica.stepDown();
    });
  }

  /** Call after the system resumes. */
  wake(): void {
    this.#options.replica.deferElection();
    this.#options.discovery?.refresh();
    this.#announceQuitting(false);
  }

  /**
   * Transfers this node's vote and leadership. Resolves when there is nothing more to transfer, or after
   * `timeoutMs`.
   */
  drain(timeoutMs: number): Promise<void> {
    this.joinServer.stop();
    return this.handOver(timeoutMs);
  }

  /** Like `drain`, but `wake` undoes it. */
  async handOver(timeoutMs: number): Promise<void> {
    const until = performance.now() + timeoutMs;
    this.#announceQuitting(true);
    while (
      this.#quitting &&
      !this.#stopped &&
      performance.now() < until &&
      this.#voterManager.hasReplacement
    ) {
      this.periodicTick();
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  /** Resolves once pending writes have finished. */
  stop(): Promise<void> {
    this.#stopped = true;
    this.joinServer.stop();
    this.#locator.stop();
    return this.#caRotation.stop();
  }

  /**
   * Rechecks open connections, which are otherwise verified only at the handshake. A CA key can sign any ID,
   * so a CA rotation also closes connections from unknown IDs; a legitimate new member redials and is
   * verified again.
   */
  #disconnectUntrusted(): void {
    const { transport } = this.#options;
    const trusted = this.#options.trusted();
    const authority = trusted.authorities.at(-1)?.certificate;
    const caChanged = authority !== this.#authority;
    this.#authority = authority;
    for (const peer of transport.connected()) {
      const member = findMember(trusted, peer);
      if (isRevoked(trusted, peer)) transport.disconnect(peer, 'removed');
      else if (caChanged && member === null) transport.disconnect(peer, 'refused');
    }
  }

  #tick(): void {
    this.#announcePeers();
    this.#manageVoters();
    // A failed removal is retried at the next tick.
    for (const id of this.#voterManager.abandonedJoiners)
      this.#options.submit({ type: 'roster.remove', id, reason: 'left' }).catch(() => undefined);
    this.#caRotation.tick();
    if (this.#quitting) this.#announceQuitting(true);
    else void this.#locator.register();
  }

  #manageVoters(): void {
    if (this.#voterManager.tick()) this.#options.onChange();
  }

  #announcePeers(): void {
    const peers = [...this.#options.transport.connected()];
    if (peers.length === this.#announcedPeers) return;
    this.#announcedPeers = peers.length;
    for (const peer of peers) this.#send(peer, { type: 'peers', peers });
  }

  #announceQuitting(quitting: boolean): void {
    this.#quitting = quitting;
    this.#voterManager.setQuitting(this.#node, quitting);
    for (const peer of this.#options.transport.connected()) this.#send(peer, { type: 'quitting', quitting });
  }

  #createCaRotation(): CaRotation {
    const { roster, replica, transport, store, bootstrap, submit, log } = this.#options;
    return new CaRotation({
      roster,
      isLeader: () => replica.core.role === 'leader',
      appliedOwnTerm: () => replica.appliedTerm === replica.core.term,
      connected: () => transport.connected(),
      send: this.#send,
      submit,
      keyOf: (generation) => this.#keys.get(generation) ?? null,
      storeKey: async (generation, privateKey) => {
        await store.writeAuthority({ generation, privateKey });
        this.#keys.set(generation, privateKey);
      },
      keyMatches: (privateKey, certificate) => isKeyOf(privateKey, certificate),
      create: ({ authorities }) => {
        const generation = authorities.at(-1)?.generation ?? 0;
        const parent = { generation, privateKey: this.#keys.get(generation) ?? '' };
        return createAuthority({ clusterId: bootstrap.clusterId, generation: generation + 1, parent });
      },
      onError: (cause) => log.warn({ err: cause }, 'Could not rotate the cluster CA.'),
    });
  }

  #createJoinServer(): JoinServer {
    const { bootstrap, roster, submit, onChange, log } = this.#options;
    const { clusterId, shop } = bootstrap;
    const authority = () => this.#caRotation.signer();
    // Rate-limit the log, since anyone can send join requests.
    const logLimiter = new TokenBuckets({ burst: 20, perSecond: 1 / 60 });
    return new JoinServer({
      shop: () => {
        const own = findMember(roster(), this.#node);
        if (own === null || own.leaving !== null || this.#quitting) return null;
        const authorities = roster().authorities.map(({ certificate }) => certificate);
        return { clusterId, shop, member: own.name, authorities };
      },
      sign: (transcript) => {
        const key = authority();
        return key === null ? null : signAsAuthority(key.privateKey, transcript);
      },
      verifierOf: (id) => roster().invitations.find((invitation) => invitation.id === id)?.verifier ?? null,
      admit: (joiner, consent, publicKey, author) =>
        admit({ bootstrap, roster, authority, submit }, joiner, consent, publicKey, author),
      changed: onChange,
      answerOther: this.#options.answerOther,
      ended: (host, outcome) => {
        if (outcome.ok || !logLimiter.tryTake(host, performance.now())) return;
        log.warn(`Rejected a join request from ${host}: ${formatJoinRejection(outcome.refusal)}`);
      },
      now: () => performance.now(),
    });
  }
}

function isKeyOf(privateKey: string, certificate: string): boolean {
  try {
    const own = Buffer.from(publicKeyOf(privateKey), 'base64');
    return extractPublicKey(Buffer.from(certificate, 'base64'))?.equals(own) ?? false;
  } catch {
    return false;
  }
}
