/**
 * Finds printers on the local network. Its sockets are open only during a search.
 *
 * It searches on each interface, and only on loopback under `--no-auth`. An answer counts only if it comes from a local
 * subnet and leads to its sender.
 */
import { networkInterfaces } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import {
  isInSubnet,
  type NetworkInterface,
  listInterfaces,
  MAX_INTERFACES,
} from '../../cluster/discovery/interfaces.ts';
import {
  InterfaceSocket,
  type InterfaceSocketHandlers,
  MDNS,
} from '../../cluster/discovery/interface-socket.ts';
import { countRecords } from '../../cluster/discovery/packet-check.ts';
import { PacketLimiter } from '../../cluster/discovery/packet-limiter.ts';
import { DRIVERS } from '../drivers/drivers.ts';
import {
  mdnsQuery,
  readMdns,
  readSsdp,
  readUdp,
  SSDP_GROUP,
  SSDP_MATCHERS,
  ssdpQuery,
  UDP_MATCHERS,
} from './announcements.ts';
import { QuerySocket } from './query-socket.ts';

const MAX_PRINTERS = 500;
/** One computer may run a server for each of several printers. */
export const MAX_PER_SENDER = 64;
const QUERY_INTERVAL_MS = 5_000;
const SSDP_PORT = 1900;

const DEFAULTS = {
  /** Lets tests replace the well-known ports. */
  mapPort: (port: number) => port,
  /** Lets tests replace the makers' own protocols. */
  udpMatchers: UDP_MATCHERS,
  /** How long the first search waits for answers. */
  waitMs: 1_500,
  /** How long to listen after the last search. Some printers announce themselves only every few seconds. */
  idleMs: 20_000,
};
type Settings = Readonly<typeof DEFAULTS & { loopbackOnly: boolean }>;

type Socket = Pick<InterfaceSocket, 'send' | 'close'>;

type Protocol = Readonly<{
  open: (iface: NetworkInterface, handlers: InterfaceSocketHandlers) => Socket;
  queries: readonly Buffer[];
  read: (bytes: Buffer, sender: string) => DiscoveredPrinter[];
  countRecords?: (bytes: Buffer) => number;
}>;

function listProtocols({ mapPort, udpMatchers }: Settings): Protocol[] {
  const mdnsPort = mapPort(MDNS.port);
  const ssdp = (port: number, localPort: number, types: readonly string[]): Protocol => ({
    open: (iface, handlers) =>
      new InterfaceSocket(iface, handlers, { group: SSDP_GROUP, port, localPort, ttl: 2 }),
    queries: types.map((type) => ssdpQuery(type, port)),
    read: readSsdp,
  });
  return [
    {
      open: (iface, handlers) =>
        new InterfaceSocket(iface, handlers, { ...MDNS, port: mdnsPort, localPort: mdnsPort }),
      queries: [mdnsQuery()],
      read: readMdns,
      countRecords,
    },
    ssdp(
      mapPort(SSDP_PORT),
      0,
      SSDP_MATCHERS.map(({ type }) => type),
    ),
    ...SSDP_MATCHERS.flatMap(({ type, port }) => (port ? ssdp(mapPort(port), mapPort(port), [type]) : [])),
    ...udpMatchers.map((matcher): Protocol => ({
      open: (iface, handlers) => new QuerySocket(iface, handlers, mapPort(matcher.port), matcher.group),
      queries: [Buffer.from(matcher.query)],
      read: (bytes, sender) => readUdp(matcher, bytes, sender),
    })),
  ];
}

export class PrinterDiscovery {
  readonly #settings: Settings;
  /** The printers found so far, by URL. */
  readonly #found = new Map<string, DiscoveredPrinter>();
  readonly #countBySender = new Map<string, number>();
  readonly #sockets: Readonly<{ socket: Socket; timer: NodeJS.Timeout }>[] = [];
  #firstAnswers: Promise<void> | null = null;
  #idle: NodeJS.Timeout | undefined;

  constructor(options: Partial<Settings> & Pick<Settings, 'loopbackOnly'>) {
    this.#settings = { ...DEFAULTS, ...options };
  }

  /** Starts or extends a search, and returns the printers found so far, in the order that they answered. */
  async search(): Promise<DiscoveredPrinter[]> {
    clearTimeout(this.#idle);
    this.#idle = setTimeout(() => void this.stop(), this.#settings.idleMs).unref();
    await (this.#firstAnswers ??= this.#start());
    return [...this.#found.values()];
  }

  /** Ends the search and forgets its results. */
  async stop(): Promise<void> {
    clearTimeout(this.#idle);
    this.#firstAnswers = null;
    this.#found.clear();
    this.#countBySender.clear();
    const sockets = this.#sockets.splice(0);
    for (const { timer } of sockets) clearInterval(timer);
    await Promise.all(sockets.map(({ socket }) => socket.close()));
  }

  #start(): Promise<void> {
    const { loopbackOnly, waitMs } = this.#settings;
    const ifaces = listInterfaces(networkInterfaces(), true)
      .filter(({ internal }) => internal || !loopbackOnly)
      .slice(0, MAX_INTERFACES);
    for (const protocol of listProtocols(this.#settings)) {
      const limiter = new PacketLimiter();
      for (const iface of ifaces)
        this.#listen(iface, protocol, (bytes, sender) => {
          // Sockets that share a port each get every multicast packet, but only one gets a unicast SSDP reply.
          const candidates = protocol.read === readMdns ? [iface] : ifaces;
          if (!candidates.some((candidate) => isInSubnet(candidate, sender))) return;
          if (limiter.admit(sender, performance.now(), protocol.countRecords?.(bytes)) !== 'admitted') return;
          for (const printer of protocol.read(bytes, sender)) this.#add(printer, sender);
        });
    }
    return sleep(waitMs);
  }

  #listen(
    iface: NetworkInterface,
    { open, queries }: Protocol,
    receive: (bytes: Buffer, sender: string) => void,
  ): void {
    const query = () => queries.forEach((bytes) => void socket.send(bytes));
    // A slicer may hold the port. The other protocols still work, and an address can always be typed.
    const ignore = () => undefined;
    const socket: Socket = open(iface, {
      open: query,
      datagram: (bytes, { address }) => receive(bytes, address),
      failed: ignore,
      sendFailed: ignore,
    });
    this.#sockets.push({ socket, timer: setInterval(query, QUERY_INTERVAL_MS).unref() });
  }

  #add(printer: DiscoveredPrinter, sender: string): void {
    const known = this.#found.get(printer.url);
    if (known === undefined) {
      const count = this.#countBySender.get(sender) ?? 0;
      if (count >= MAX_PER_SENDER || this.#found.size >= MAX_PRINTERS) return;
      this.#countBySender.set(sender, count + 1);
    } else if (printer.kind !== known.kind && DRIVERS.get(printer.kind)?.discovery?.isImitated) {
      return;
    }
    this.#found.set(printer.url, { ...printer, name: printer.name || (known?.name ?? '') });
  }
}
