import type { Discovery } from '../discovery.ts';

export const prusaLinkDiscovery: Discovery = { mdns: { service: '_prusalink._tcp.local' } };
