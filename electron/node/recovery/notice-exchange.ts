/** Delivers and remembers notices. Either side may dial; each then sends the notice that it has for the other's key. */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { formatAddress } from '../../../shared/contract/address.ts';
import { formatHealthWarning } from '../../../shared/contract/health-messages.ts';
import { ENGLISH } from '../../../shared/i18n/translator.ts';
import type { Discovery } from '../../cluster/discovery/types.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { NodeIdentity } from '../../cluster/membership/identity/key-store.ts';
import { toTrustStore, type TrustState } from '../../cluster/membership/identity/trust.ts';
import { certificateKeyFingerprint } from '../../cluster/membership/joining/certificate-key.ts';
import type { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import { dialJoin, type FramedSocket } from '../../cluster/transport/join-socket.ts';
import type { Address, Peer } from '../../cluster/transport/types.ts';
import {
  classifyNotice,
  type Grant,
  Notice,
  type Notices,
  type Origin,
  type Received,
  type Recipient,
  writeNotices,
} from './notice.ts';
import { OriginalShop } from './original-shop.ts';

const DIAL_INTERVAL_MS = 5_000;
/** After this, a lost workstation is told only if it dials or announces itself. */
const SEARCH_MS = 30 * 24 * 3_600_000;
const MAX_RECEIVED = 16;

const Frame = z.object({
  type: z.literal('recovery'),
  port: z.int().min(1).max(65_535),
  notice: Notice.nullable(),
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
  onChange: () => void;
  log: Logger;
}>;

type Responses = Readonly<{
  /** Returns whether this workstation follows into the new epoch. */
  follow: (grant: Grant, origin: Origin) => boolean;
  mustStopControl: (origin: Origin) => boolean;
}>;

export class NoticeExchange {
  readonly original: OriginalShop;
  readonly #ports: ExchangePorts;
  readonly #responses: Responses;
  /** Addresses that have answered since this workstation started. */
  readonly #answered = new Set<string>();
  #notices: Notices;
  /** Null unless running. */
  #port: number | null = null;
  #nextDialAt = 0;
  #shouldAsk = false;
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
  }

  get recipients(): readonly Recipient[] {
    return this.#notices.recipients;
  }

  /** The latest notice that nobody has cleared. */
  get received(): Received | undefined {
    return this.#notices.received.findLast(({ cleared }) => !cleared);
  }

  start(port: number): void {
    this.#port = port;
    this.tick();
  }

  stop(): Promise<void> {
    this.#port = null;
    return this.#writes;
  }

  /** Asks the unreachable members for a notice. Call when one of them claims to be in another shop. */
  ask(): void {
    this.#shouldAsk = true;
  }

  clear(matches: (notice: Received) => boolean = () => true): Promise<void> {
    this.#update({
      received: this.#notices.received.map((one) => (matches(one) ? { ...one, cleared: true } : one)),
    });
    return this.#writes;
  }

  markControlStopped(): void {
    this.#update({ received: this.#notices.received.map((one) => ({ ...one, mustStopControl: false })) });
  }

  /** A survivor that connects has followed, and a member at the other shop's address has rejoined from it. */
  onPeerConnected(peer: string, address: Address): void {
    this.#update({ recipients: this.recipients.filter(({ id }) => id !== peer) });
    void this.clear((one) => one.code === 'recoveredTwice' && isDeepStrictEqual(one.address, address));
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
              this.#answered.add(formatAddress(address));
              resolve(keyOf(opened));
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
    const frame = { type: 'recovery', port: this.#port };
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
    if (known !== undefined)
      return this.#update({ received: received.map((one) => (one === known ? { ...one, address } : one)) });
    if (code === 'recoveredElsewhere' && grant !== null && this.#responses.follow(grant, origin)) return;
    log.warn(`${formatHealthWarning(ENGLISH, { code, ...origin }).message} See "printraft recover --help".`);
    const mustStopControl = code === 'recoveredElsewhere' && this.#responses.mustStopControl(origin);
    this.#update({
      received: [...received, { ...origin, code, address, cleared: false, mustStopControl }].slice(
        -MAX_RECEIVED,
      ),
    });
  }

  #update(change: Partial<Notices>): void {
    const { directory, log, onChange } = this.#ports;
    const notices = { ...this.#notices, ...change };
    if (this.#port === null || isDeepStrictEqual(notices, this.#notices)) return;
    this.#notices = notices;
    this.#writes = this.#writes
      .then(() => writeNotices(directory, notices))
      .catch((cause: unknown) => log.error({ err: cause }, 'Could not save a recovery notice.'));
    onChange();
  }
}

const keyOf = ({ peerCertificate }: FramedSocket) =>
  peerCertificate && certificateKeyFingerprint(peerCertificate);
