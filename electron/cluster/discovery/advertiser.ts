/** Wraps the mdns-js Advertisement to build this workstation's announcements. */
import { DNSPacket, DNSRecord, type PacketRecord } from 'dns-js';
import Advertisement from 'mdns-js/lib/advertisement.js';
import { ServiceType } from 'mdns-js/lib/service_type.js';
import { ALL_SERVICES, IN, SERVICE, SERVICE_TYPE, Type } from './dns.ts';
import { MdnsAdapter, capturePackets } from './mdns-adapter.ts';
import type { TxtRecord } from './txt-record.ts';

/** Instance names derive from unique node IDs, so probing (RFC 6762 §8.1) is unnecessary. */
const STATUS_SKIP_PROBES = 3;

export type AdvertisedService = Readonly<{ instance: string; port: number; texts: TxtRecord }>;

export class Advertiser {
  readonly #networking = new MdnsAdapter();
  #service: AdvertisedService | null = null;
  /** Created once and then mutated, because mdns-js never releases an advertisement. */
  #advertisement: Advertisement | null = null;

  /** Sets the service to advertise, or null for none. */
  set(service: AdvertisedService | null): void {
    this.#service = service;
    if (service === null) return;
    const { instance, port, texts } = service;
    const options = { name: instance, txt: texts };
    const advertisement =
      this.#advertisement ??
      new Advertisement(this.#networking, new ServiceType(SERVICE_TYPE), port, options);
    advertisement.port = port;
    advertisement.options = options;
    advertisement.alias = fullName(instance);
    if (this.#advertisement === null) {
      this.#advertisement = advertisement;
      advertisement.status = STATUS_SKIP_PROBES;
      advertisement.start();
    }
  }

  /** Builds the announcement by having mdns-js answer a query. Returns null if nothing is advertised. */
  packet(): DNSPacket | null {
    const service = this.#service;
    if (service === null) return null;
    const query = new DNSPacket();
    query.question.push(new DNSRecord(SERVICE, Type.PTR, IN));
    const packets = capturePackets(() => this.#networking.deliver(query, '', ''));
    // Comparing by identity filters out stale records and those of other advertisers.
    return packets.find(({ answer }) => answer.some(({ data }) => data === service.texts)) ?? null;
  }

  matchesQuestion({ name, type }: Pick<PacketRecord, 'name' | 'type'>): boolean {
    if (this.#service === null) return false;
    if (name === SERVICE || name === ALL_SERVICES) return type === Type.PTR || type === Type.ANY;
    return name === fullName(this.#service.instance);
  }

  /** Whether a record in a query shows that the querier already has our answer (RFC 6762 §7.1). */
  isKnownAnswer({ name, type, data, ttl = 0 }: PacketRecord, ownTtl: number): boolean {
    if (this.#service === null || name !== SERVICE || type !== Type.PTR) return false;
    return data === fullName(this.#service.instance) && ttl >= ownTtl / 2;
  }
}

function fullName(instance: string): string {
  return `${instance}.${SERVICE}`;
}
