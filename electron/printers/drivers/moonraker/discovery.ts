import { byDescriptionPath, type Discovery } from '../discovery.ts';

export const moonrakerDiscovery: Discovery = {
  mdns: { service: '_moonraker._tcp.local' },
  ssdp: {
    type: 'urn:arksine.github.io:device:Moonraker:1',
    read: byDescriptionPath('/server/zeroconf/ssdp'),
  },
};
