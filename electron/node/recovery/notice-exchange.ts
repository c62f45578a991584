/** Delivers and remembers notices. Either side may dial; each then sends the notice that it has for the other's key. */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { formatAddress } from '#shared/contract/address.ts';
import { formatHealthWarning } from '#shared/contract/health-messages.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import type { Discovery } from '../../cluster/discovery/types.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { NodeIdentity } from '../../cluster/membership/identity/key-store.ts';
import { toTrustStore, type TrustState } from '../../cluster/membership/identity/trust.ts';
import { certificateKeyFingerprint } from '../../cluster/membership/joining/certificate-key.ts';
import type { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import type { Channel } from '../../cluster/transport/channel.ts';
import { dialJoin, type FramedSocket } from '../../cluster/transport/join-socket.ts';
import type { Address, Peer } from '../../cluster/transport/types.ts';
import {
  classifyNotice,
  type Grant,
  MAX_RECEIVED,
  mergeReceived,
  Notice,
  type Notices,
  type Origin,
  Received,
  type Recipient,
  writeNotices,
} from './notice.ts';
import { OriginalShop } from './original-shop.ts';

const DIAL_INTERVAL_MS = 5_000;
/**
 * How long after a recovery a lost workstation's old addresses are dialled. Later, it is told only if it dials or
 * announces itself.
 */
const SEARCH_MS = 30 * DAY_MS;
/** A member of the old shop counts as running for this long after its last answer. */
const RUNNING_MS = 2.5 * DIAL_INTERVAL_MS;

const Frame = z.object({
  type: z.literal('recovery'),
  port: z.int().min(1).max(65_535),
  notice: Notice.nullable(),
  /** The sender was told of a recovery, and has not followed. */
  leftBehind: z.boolean().default(false),
});

export type ExchangePorts = Readonly<{
  directory: string;
  notices: Notices;
  bootstrap: BootstrapRecord;
  identity: NodeIdentity;
  discovery: Discovery | null;
  trusted: () => TrustState;
  peers: () => readonly Peer[];
  connected: () => ReadonlySet<string>;
  channel: Channel;
  /** A plausible time, in epoch ms. */
  now: () => number;
  onChange: () => void;
  log: Logger;
}>;

type Responses = Readonly<{
  /** Returns whether this workstation follows into the new epoch. */
  follow: (grant: Grant, origin: Origin) => boolean;
}>;

export class NoticeExchange {
  readonly original: OriginalShop;
  readonly #ports: ExchangePorts;
  readonly #responses: Responses;
  /** Addresses that have answered since this workstation started. */
  readonly #answered = new Set<string>();
  /** For each recipient that still runs the old shop, by key fingerprint, when it last answered, in monotonic ms. */
  readonly #heardAt = new Map<string, number>();
  readonly #share: (member: string, received: Received[]) => void;
  #notices: Notices;
  /** This workstation's peer port. Null before `start` and after `stop`. */
  #port: number | null = null;
  /** When the next round of dialling is due, in monotonic ms. */
  #nextDialAt = 0;
  #shouldAsk = false;
  #isStopped = false;
  #writes = Promise.resolve();

  constructor(ports: ExchangePorts, responses: Responses) {
    this.#ports = ports;
    this.#responses = responses;
    this.original = new OriginalShop(ports.notices.originals ?? [], {
      addressesOf: (member) => this.#addressesOf(member, member.restoredAt),
      identify: (address) => this.#dial(address),
      onChange: ports.onChange,
    });
    this.#notices = ports.notices;
    this.#share = ports.channel.defineMessage('notices', z.array(Received).max(MAX_RECEIVED), (_, theirs) =>
      this.#update({ received: mergeReceived(this.#notices.received, theirs) }),
    ).send;
  }

  get recipients(): readonly Recipient[] {
    return this.#notices.recipients;
  }

  /** The latest notice that nobody has cleared. */
  get received(): Received | undefined {
    return this.#notices.received.findLast(({ cleared }) => !cleared);
  }

  /** The members of an earlier epoch that are running without this shop. */
  get leftBehind(): readonly Recipient[] {
    const now = performance.now();
    return this.recipients.filter(({ key }) => now - (this.#heardAt.get(key) ?? -Infinity) < RUNNING_MS);
  }

  start(port: number): void {
    this.#port = port;
    // Save any notices that members shared during the replay.
    if (this.#notices !== this.#ports.notices) this.#save();
    this.tick();
  }

  stop(): Promise<void> {
    this.#port = null;
    this.#isStopped = true;
    return this.#writes;
  }

  /** Asks the unreachable members for a notice. Call when one of them claims to be in another shop. */
  ask(): void {
    this.#shouldAsk = true;
  }

  /** Ends the warnings about other shops. Warnings about a recovery elsewhere end on every member. */
  staySeparate(): Promise<void> {
    const { leftBehind } = this;
    this.#update({ recipients: this.recipients.filter((recipient) => !leftBehind.includes(recipient)) });
    this.#clear(() => true);
    return this.#writes;
  }

  /** A survivor that connects has followed, and a member at the other shop's address has rejoined from it. */
  onPeerConnected(peer: string, address: Address): void {
    if (this.#notices.received.length > 0) this.#share(peer, this.#notices.received);
    this.#update({ recipients: this.recipients.filter(({ id }) => id !== peer) });
    this.#clear((notice) => notice.code === 'recoveredTwice' && isDeepStrictEqual(notice.address, address));
  }

  tick(): void {
    if (this.#port === null || performance.now() < this.#nextDialAt) return;
    void this.original.check();
    const { peers, connected } = this.#ports;
    const untold = this.recipients
      .flatMap((recipient) => this.#addressesOf(recipient, recipient.notice.origin.at))
      .filter((address) => !this.#answered.has(formatAddress(address)));
    const asked = this.#shouldAsk
      ? peers().flatMap(({ id, addresses }) => (connected().has(id) ? [] : addresses))
      : [];
    this.#shouldAsk = false;
    const targets = new Map([...untold, ...asked].map((address) => [formatAddress(address), address]));
    if (targets.size > 0) this.#nextDialAt = performance.now() + DIAL_INTERVAL_MS;
    for (const address of targets.values()) void this.#dial(address);
  }

  /** Handles the first frame of a join connection. Returns false if it is not about recovery. */
  answer(socket: FramedSocket, value: unknown): boolean {
    if (!this.#receive(socket, value)) return false;
    this.#send(socket);
    return true;
  }

  #addressesOf({ id, addresses }: Pick<Recipient, 'id' | 'addresses'>, lostAt: number): readonly Address[] {
    return [
      ...(Date.now() - lostAt < SEARCH_MS ? addresses : []),
      ...(this.#ports.discovery?.peers() ?? []).flatMap(({ node, hosts, port }) =>
        node === id ? hosts.map((host) => ({ host, port })) : [],
      ),
    ];
  }

  /** Resolves with the fingerprint of the peer's key, or null if it does not answer. */
  #dial(address: Address): Promise<string | null> {
    const { leaf, key } = this.#ports.identity;
    return new Promise((resolve) => {
      dialJoin(address, { certificate: leaf, privateKey: key }, (opened) => {
        const end = () => {
          resolve(null);
          opened.end();
        };
        const timer = setTimeout(end, DIAL_INTERVAL_MS).unref();
        return {
          message: (value) => {
            if (this.#receive(opened, value)) {
              const key = keyOf(opened);
              // A member that still runs the old shop is asked again, so that we learn when it has stopped.
              if (key === null || !this.#heardAt.has(key)) this.#answered.add(formatAddress(address));
              resolve(key);
            }
            end();
          },
          closed: () => {
            clearTimeout(timer);
            resolve(null);
          },
        };
      })
        .then((socket) => this.#send(socket))
        // A lost workstation is usually off.
        .catch(() => resolve(null));
    });
  }

  #send(socket: FramedSocket): void {
    if (this.#port === null) return socket.end();
    const peer = keyOf(socket);
    const notice = this.recipients.find(({ key }) => key === peer)?.notice ?? null;
    const leftBehind = this.#notices.received.some(({ code }) => code === 'recoveredElsewhere');
    const frame = { type: 'recovery', port: this.#port, leftBehind };
    try {
      socket.send({ ...frame, notice });
    } catch (cause) {
      if (!(cause instanceof RangeError)) throw cause;
      // The roster does not fit in a frame, so this survivor has to rejoin.
      socket.send({ ...frame, notice: { ...notice, grant: null } });
    }
  }

  #receive(socket: FramedSocket, value: unknown): boolean {
    const frame = Frame.safeParse(value).data;
    if (frame === undefined) return false;
    const sender = keyOf(socket);
    if (frame.leftBehind && sender !== null && this.recipients.some(({ key }) => key === sender))
      this.#heardAt.set(sender, performance.now());
    if (frame.notice !== null && sender !== null && this.#port !== null)
      this.#accept(frame.notice, sender, { host: socket.remoteAddress, port: frame.port });
    return true;
  }

  #accept(notice: Notice, sender: string, address: Address): void {
    const { trusted, bootstrap, log } = this.#ports;
    const { origin, grant } = notice;
    const code = classifyNotice(notice, sender, toTrustStore(trusted(), bootstrap), this.recipients);
    if (code === null) return;
    const { received } = this.#notices;
    const known = received.find(({ epoch }) => epoch === origin.epoch);
    // A survivor may have heard of the recovery from another member first.
    const mayFollow = code === 'recoveredElsewhere' && grant !== null && known?.cleared !== true;
    if (mayFollow && this.#responses.follow(grant, origin)) return;
    if (known !== undefined)
      return this.#update({
        received: received.map((entry) => (entry === known ? { ...entry, address } : entry)),
      });
    log.warn(`${formatHealthWarning(ENGLISH, { code, ...origin }).message} See "printraft recover --help".`);
    this.#update({ received: mergeReceived(received, [{ ...origin, code, address, cleared: false }]) });
  }

  #clear(matches: (notice: Received) => boolean): void {
    this.#update({
      received: this.#notices.received.map((notice) =>
        matches(notice) ? { ...notice, cleared: true } : notice,
      ),
    });
  }

  #update(change: Partial<Notices>): void {
    const { connected, onChange } = this.#ports;
    const before = this.#notices;
    const notices = { ...this.#notices, ...change };
    if (this.#isStopped || isDeepStrictEqual(notices, before)) return;
    this.#notices = notices;
    if (this.#port !== null) this.#save();
    if (!isDeepStrictEqual(notices.received, before.received))
      for (const member of connected()) this.#share(member, notices.received);
    onChange();
  }

  #save(): void {
    const { directory, log } = this.#ports;
    const notices = this.#notices;
    this.#writes = this.#writes
      .then(() => writeNotices(directory, notices))
      .catch((cause: unknown) => log.error({ err: cause }, 'Could not save a recovery notice.'));
  }
}

const keyOf = ({ peerCertificate }: FramedSocket) =>
  peerCertificate && certificateKeyFingerprint(peerCertificate);
