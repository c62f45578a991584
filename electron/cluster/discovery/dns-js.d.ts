/** Types for the parts of dns-js that discovery uses. */
declare module 'dns-js' {
  /** A question or a record. The type determines which optional fields are present. */
  export interface PacketRecord {
    name: string;
    type: number;
    class: number;
    ttl?: number;
    /** PTR: the target name. TXT: an array of strings when parsed, an object when encoding. */
    data?: string | readonly string[] | Readonly<Record<string, string>>;
    /** A records only. */
    address?: string;
    /** SRV records only. */
    port?: number;
    target?: string;
  }

  export class DNSRecord implements PacketRecord {
    constructor(name: string, type: number, cl: number, ttl?: number);
    name: string;
    type: number;
    class: number;
    ttl?: number;
    data?: string | readonly string[];
    address?: string;
    port?: number;
    target?: string;
  }

  export class DNSPacket {
    /** @param flags the header's second 16 bits */
    constructor(flags?: number);
    header: { qr: number };
    question: PacketRecord[];
    answer: PacketRecord[];
    authority: PacketRecord[];
    additional: PacketRecord[];
    /** Throws on some malformed packets and hangs on others. Returns an array if there are trailing bytes. */
    static parse(bytes: Buffer): DNSPacket | DNSPacket[];
  }
}
