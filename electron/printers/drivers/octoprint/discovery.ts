import { byDescriptionPath, type Discovery } from '../discovery.ts';

export const octoPrintDiscovery: Discovery = {
  // Prusa's resin printers announce themselves as OctoPrint. So does PrusaLink, for slicers.
  mdns: { service: '_octoprint._tcp.local', ignores: (txt) => txt.get('model')?.startsWith('SL1') === true },
  ssdp: { type: 'upnp:rootdevice', read: byDescriptionPath('/plugin/discovery/discovery.xml') },
  isImitated: true,
};
