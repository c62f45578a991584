/** Discovers workstations on the LAN, using mdns-js over our own sockets, one per network interface. */
import type { DNSPacket } from 'dns-js';
import { HOUR_MS } from '#shared/lib/time.ts';
import { sleep } from '../../platform/deadline.ts';
import { DropCounter } from './drops.ts';
import { PacketReader } from './packet-reader.ts';
import { isInSubnet } from './interfaces.ts';
import type { InterfaceSocket } from './interface-socket.ts';
import { InterfaceSockets, type ReceivedDatagram } from './interface-sockets.ts';
import { ServiceBrowser, type ServiceInstance } from './service-browser.ts';
import { Throttle } from './throttle.ts';
import { encodeResponse, encodeQuery } from './packet-encoder.ts';
import { Repeater } from './repeater.ts';
import { PeerCache } from './peer-cache.ts';
import { Advertiser } from './advertiser.ts';
import { instanceName, parseTxtRecord, toTxtRecord } from './txt-record.ts';
import type { Announcement, Discovery, DiscoveredPeer } from './types.ts';

export type DiscoveryOptions = Readonly<{
  /** Also use loopback, to find workstations on this machine when it has no network. */
  loopback?: boolean;
  /** TTL of announcements. Peers forget a crashed node after this long. */
  ttlSeconds?: number;
}>;

const TTL_SECONDS = 120;
/** Announcements sent per TTL, so all but one may be lost. */
const ANNOUNCEMENTS_PER_TTL = 3;
/** Spreads out the announcements of nodes that started together. */
const JITTER = 0.1;
/** Interval for polling interfaces and expiring peers. */
const POLL_INTERVAL_MS = 1_000;
/** Queries are sent 1, 2, 4, … seconds apart, up to an hour (RFC 6762 §5.2). */
const MAX_QUERY_INTERVAL_MS = HOUR_MS;
/** Responses to shared queries are delayed by a random 20 to 120 ms (RFC 6762 §6). */
const RESPONSE_DELAY_MS = [20, 120] as const;
/** Change notifications are batched for this long, and sent at most once per `NOTIFY_INTERVAL_MS`. */
const NOTIFY_DELAY_MS = 20;
const NOTIFY_INTERVAL_MS = 250;
const STOP_TIMEOUT_MS = 500;

/** Starts listening and querying. Advertises nothing until `announce` is called. */
export function createDiscovery(options: DiscoveryOptions = {}): Discovery {
  return new MulticastDiscovery(options);
}

type Throttles = Readonly<{ announce: Throttle; query: Throttle }>;

class MulticastDiscovery implements Discovery {
  readonly #ttl: number;
  readonly #drops = new DropCounter();
  readonly #reader = new PacketReader((reason) => this.#drops.count(reason));
  readonly #advertiser = new Advertiser();
  readonly #browser = new ServiceBrowser();
  readonly #peers = new PeerCache((reason) => this.#drops.count(reason));
  readonly #sockets: InterfaceSockets;
  readonly #throttles = new Map<InterfaceSocket, Throttles>();
  readonly #announceLoop: Repeater;
  readonly #queryLoop: Repeater;
  readonly #watchers = new Set<() => void>();
  readonly #pollTimer: NodeJS.Timeout;
  #notifyTimer: NodeJS.Timeout | undefined;
  #notifiedAt = Number.NEGATIVE_INFINITY;
  #announcement: Announcement | null = null;
  /** The last node ID announced. Its packets may still be in flight after it is withdrawn. */
  #self: string | null = null;
  #stopped: Promise<void> | null = null;

  constructor({ loopback = false, ttlSeconds = TTL_SECONDS }: DiscoveryOptions) {
    this.#ttl = ttlSeconds;
    const interval = (ttlSeconds * 1_000) / ANNOUNCEMENTS_PER_TTL;
    this.#announceLoop = new Repeater(
      () => this.#forEachInterface(({ announce }) => announce.schedule(0)),
      // Twice, a second apart (RFC 6762 §8.3), then often enough to renew the TTL.
      (times) => (times === 1 ? Math.min(1_000, interval) : interval * (1 - Math.random() * JITTER)),
    );
    this.#queryLoop = new Repeater(
      () => this.#forEachInterface(({ query }) => query.schedule(0)),
      (times) => Math.min(1_000 * 2 ** (times - 1), MAX_QUERY_INTERVAL_MS),
    );
    this.#sockets = new InterfaceSockets(loopback, {
      received: (received) => this.#onDatagram(received),
      opened: (socket) => this.#onOpen(socket),
      closed: (socket) => this.#onClose(socket),
      drop: (reason) => this.#drops.count(reason),
    });
    this.#sockets.sync();
    this.#queryLoop.restart();
    this.#pollTimer = setInterval(() => this.#poll(), POLL_INTERVAL_MS).unref();
  }

  announce(announcement: Announcement | null): void {
    if (this.#stopped !== null) return;
    const previous = this.#announcement;
    if (JSON.stringify(previous) === JSON.stringify(announcement)) return;
    if (previous !== null && previous.node !== announcement?.node) void this.#sendGoodbye();
    this.#announcement = announcement;
    const texts = announcement === null ? null : toTxtRecord(announcement);
    if (announcement === null || texts === null) {
      if (announcement !== null) this.#drops.count('not announceable');
      this.#advertiser.set(null);
      this.#announceLoop.stop();
      return;
    }
    this.#self = announcement.node;
    if (this.#peers.forget(announcement.node)) this.#scheduleNotify();
    this.#advertiser.set({ instance: instanceName(announcement.node), port: announcement.port, texts });
    this.#forEachInterface(({ announce }) => announce.runNow());
    this.#announceLoop.restart();
  }

  peers(): readonly DiscoveredPeer[] {
    this.#expire();
    return this.#peers.list();
  }

  watch(listener: () => void): () => void {
    // Wrapped so that two subscriptions of the same listener end independently.
    const watcher = () => listener();
    this.#watchers.add(watcher);
    return () => void this.#watchers.delete(watcher);
  }

  refresh(): void {
    if (this.#stopped !== null) return;
    this.#poll();
    this.#queryLoop.restart();
  }

  drops(): Readonly<Record<string, number>> {
    return this.#drops.counts();
  }

  stop(): Promise<void> {
    this.#stopped ??= this.#shutDown();
    return this.#stopped;
  }

  async #shutDown(): Promise<void> {
    clearInterval(this.#pollTimer);
    clearTimeout(this.#notifyTimer);
    this.#announceLoop.stop();
    this.#queryLoop.stop();
    this.#watchers.clear();
    const timeout = sleep(STOP_TIMEOUT_MS);
    await Promise.race([this.#sendGoodbye(), timeout]);
    await Promise.race([this.#sockets.close(), timeout]);
  }

  #poll(): void {
    this.#sockets.sync();
    this.#expire();
  }

  #onOpen(socket: InterfaceSocket): void {
    const announce = new Throttle(() => void this.#sendAnnouncement(socket, this.#ttl));
    const query = new Throttle(() => void this.#sendQuery(socket));
    this.#throttles.set(socket, { announce, query });
    // The interface may have new peers. Restart the repeats, since a single packet may be lost.
    if (this.#announcement !== null) this.#announceLoop.restart();
    this.#queryLoop.restart();
  }

  #onClose(socket: InterfaceSocket): void {
    this.#stopThrottles(socket);
    this.#throttles.delete(socket);
  }

  #stopThrottles(socket: InterfaceSocket): void {
    const throttles = this.#throttles.get(socket);
    throttles?.announce.stop();
    throttles?.query.stop();
  }

  #onDatagram({ bytes, host, port, socket }: ReceivedDatagram): void {
    const packet = this.#reader.read({ bytes, host, port }, performance.now());
    if (packet === null) return;
    if (packet.header.qr === 0) this.#onQuery(packet, socket);
    else
      for (const instance of this.#browser.read(packet, host, socket.iface.name))
        this.#onAnnouncement(instance, host);
  }

  #onQuery({ question, answer }: DNSPacket, socket: InterfaceSocket): void {
    if (!question.some((record) => this.#advertiser.matchesQuestion(record))) return;
    if (answer.some((known) => this.#advertiser.isKnownAnswer(known, this.#ttl))) return;
    const [min, max] = RESPONSE_DELAY_MS;
    this.#throttles.get(socket)?.announce.schedule(min + Math.random() * (max - min));
  }

  #onAnnouncement({ fullname, port, texts, ttl }: ServiceInstance, host: string): void {
    const parsed = parseTxtRecord(fullname, port, texts);
    if (parsed === null) return this.#drops.count('malformed announcement');
    if (parsed.announcement.node === this.#self) return;
    if (parsed.wasCleaned) this.#drops.count('text cleaned');
    if (this.#peers.record(parsed.announcement, host, ttl, performance.now())) this.#scheduleNotify();
  }

  async #sendAnnouncement(socket: InterfaceSocket, ttl: number): Promise<void> {
    const packet = this.#advertiser.packet();
    if (packet === null) return;
    const { internal, address } = socket.iface;
    await socket.send(encodeResponse(packet, { ttl, address: internal ? null : address }));
  }

  async #sendQuery(socket: InterfaceSocket): Promise<void> {
    const question = this.#browser.query();
    if (question === null) return;
    const fresh = this.#peers.fresh((host) => isInSubnet(socket.iface, host), performance.now());
    const known = fresh.map(({ node, seconds }) => ({ instance: instanceName(node), ttl: seconds }));
    // Multicast loops back, so list this node as known to avoid answering our own query.
    if (this.#announcement !== null)
      known.unshift({ instance: instanceName(this.#announcement.node), ttl: this.#ttl });
    await socket.send(encodeQuery(question, known));
  }

  /** Withdraws the announcement. Resolves once the packets are sent. */
  async #sendGoodbye(): Promise<void> {
    const sent = this.#sockets.all().map((socket) => {
      this.#stopThrottles(socket);
      return this.#sendAnnouncement(socket, 0);
    });
    await Promise.all(sent);
  }

  #forEachInterface(action: (throttles: Throttles) => void): void {
    for (const throttles of this.#throttles.values()) action(throttles);
  }

  #expire(): void {
    if (this.#peers.expire(performance.now())) this.#scheduleNotify();
  }

  #scheduleNotify(): void {
    if (this.#stopped !== null) return;
    const wait = Math.max(NOTIFY_DELAY_MS, this.#notifiedAt + NOTIFY_INTERVAL_MS - performance.now());
    this.#notifyTimer ??= setTimeout(() => {
      this.#notifyTimer = undefined;
      this.#notifiedAt = performance.now();
      for (const watcher of [...this.#watchers]) watcher();
    }, wait).unref();
  }
}
