/** Types for the parts of mdns-js 1.0.3 that discovery uses. */
declare module 'mdns-js/lib/service_type.js' {
  export class ServiceType {
    constructor(type: string);
    name: string;
    protocol: string;
  }
}

declare module 'mdns-js/lib/advertisement.js' {
  import type { EventEmitter } from 'node:events';
  import type { ServiceType } from 'mdns-js/lib/service_type.js';

  /** Fields may be changed at any time: every packet is rebuilt from them. */
  export default class Advertisement {
    constructor(
      networking: EventEmitter,
      type: ServiceType,
      port: number,
      options: { name: string; txt: Readonly<Record<string, string>> },
    );
    port: number;
    options: { name: string; txt: Readonly<Record<string, string>> };
    /** Fully qualified instance name. */
    alias: string;
    /** 0–2: probes to send before it publishes; 3: publishes at once. */
    status: number;
    start(): void;
  }
}

declare module 'mdns-js/lib/browser.js' {
  import type { EventEmitter } from 'node:events';
  import type { ServiceType } from 'mdns-js/lib/service_type.js';

  /** The merged data of all services in one packet. */
  export interface ServiceUpdate {
    fullname?: string;
    port?: number;
    txt?: readonly string[];
  }

  export default class Browser extends EventEmitter<{ update: [ServiceUpdate] }> {
    constructor(networking: EventEmitter, type: ServiceType);
    /** Cache of received data, by interface. Never evicted. */
    connections: Record<string, unknown>;
    /** Sends one query. */
    discover(): void;
    stop(): void;
  }
}
