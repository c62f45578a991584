/** Wraps the mdns-js Browser to build queries and read responses. */
import { DNSPacket, DNSRecord, type PacketRecord } from 'dns-js';
import Browser, { type ServiceUpdate } from 'mdns-js/lib/browser.js';
import { ServiceType } from 'mdns-js/lib/service_type.js';
import { RESPONSE_FLAGS, IN, isServiceName, SERVICE, SERVICE_TYPE, Type } from './dns.ts';
import { MdnsAdapter, capturePackets } from './mdns-adapter.ts';

/** A service instance as described by one packet. */
export type ServiceInstance = Readonly<{
  fullname: string;
  port: number;
  texts: readonly string[];
  ttl: number;
}>;

export class ServiceBrowser {
  readonly #networking = new MdnsAdapter();
  readonly #browser = new Browser(this.#networking, new ServiceType(SERVICE_TYPE));

  /** Builds the browse query. */
  query(): DNSPacket | null {
    return capturePackets(() => this.#browser.discover())[0] ?? null;
  }

  /** Returns every instance for which the response has both an SRV and a TXT record. */
  read(packet: DNSPacket, host: string, interfaceName: string): readonly ServiceInstance[] {
    const instances: ServiceInstance[] = [];
    for (const { srv, txt } of findInstances(packet)) {
      const onUpdate = ({ fullname, port, txt: texts }: ServiceUpdate) => {
        if (fullname === undefined || port === undefined || texts === undefined) return;
        instances.push({ fullname, port, texts, ttl: Math.min(srv.ttl ?? 0, txt.ttl ?? 0) });
      };
      this.#browser.once('update', onUpdate);
      // The Browser reports only new instances and ignores TTLs, so clear its cache before every packet.
      this.#browser.connections = {};
      this.#networking.deliver(singleInstancePacket(srv, txt), host, interfaceName);
      this.#browser.off('update', onUpdate);
    }
    return instances;
  }
}

type InstanceRecords = Readonly<{ srv: PacketRecord; txt: PacketRecord }>;

function findInstances({ answer, additional }: DNSPacket): readonly InstanceRecords[] {
  const records = [...answer, ...additional].filter(({ name }) => isServiceName(name));
  const ofType = (type: number) =>
    new Map(records.filter((record) => record.type === type).map((record) => [record.name, record]));
  const texts = ofType(Type.TXT);
  return [...ofType(Type.SRV)].flatMap(([name, srv]) => {
    const txt = texts.get(name);
    return txt === undefined ? [] : [{ srv, txt }];
  });
}

/** The Browser merges all instances in a packet, so it gets a separate packet for each. */
function singleInstancePacket(srv: PacketRecord, txt: PacketRecord): DNSPacket {
  const pointer = new DNSRecord(SERVICE, Type.PTR, IN);
  pointer.data = srv.name;
  const packet = new DNSPacket(RESPONSE_FLAGS);
  packet.answer.push(pointer, srv, txt);
  return packet;
}
