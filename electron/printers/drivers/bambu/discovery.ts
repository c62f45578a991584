import { LISTENERS } from '#shared/contract/network.ts';
import { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import type { Discovery } from '../discovery.ts';

const TYPE = 'urn:bambulab-com:device:3dprinter:1';

export const bambuDiscovery: Discovery = {
  ssdp: {
    type: TYPE,
    port: LISTENERS.bambuDiscovery.port,
    read(headers, sender) {
      if ((headers.get('nt') ?? headers.get('st')) !== TYPE) return null;
      const serial = DiscoveredPrinter.shape.serial.catch(null).parse(headers.get('usn'));
      return { url: `mqtts://${sender}`, name: headers.get('devname.bambu.com') ?? '', serial };
    },
  },
};
