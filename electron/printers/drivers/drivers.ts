import type { Manifest } from '#shared/drivers/manifest.ts';
import { DRIVER_KINDS, type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { bambuDiscovery } from './bambu/discovery.ts';
import { crealityDiscovery } from './creality/discovery.ts';
import type { Discovery } from './discovery.ts';
import type { Connect } from './driver.ts';
import { elegooMqttDiscovery } from './elegoo-mqtt/discovery.ts';
import { elegooSdcpDiscovery } from './elegoo-sdcp/discovery.ts';
import { flashForgeDiscovery } from './flashforge/discovery.ts';
import { moonrakerDiscovery } from './moonraker/discovery.ts';
import { octoPrintDiscovery } from './octoprint/discovery.ts';
import { prusaLinkDiscovery } from './prusalink/discovery.ts';

type Implementation = Readonly<{ connect: Connect; discovery?: Discovery }>;

/** Each driver is loaded on first use, so that its libraries add nothing to the startup time. */
const IMPLEMENTATIONS: Readonly<Record<DriverKind, Implementation>> = {
  moonraker: {
    connect: async (options) => (await import('./moonraker/moonraker.ts')).connectMoonraker(options),
    discovery: moonrakerDiscovery,
  },
  octoprint: {
    connect: async (options) => (await import('./octoprint/octoprint.ts')).connectOctoPrint(options),
    discovery: octoPrintDiscovery,
  },
  prusalink: {
    connect: async (options) => (await import('./prusalink/prusalink.ts')).connectPrusaLink(options),
    discovery: prusaLinkDiscovery,
  },
  bambu: {
    connect: async (options) => (await import('./bambu/bambu.ts')).connectBambu(options),
    discovery: bambuDiscovery,
  },
  'elegoo-sdcp': {
    connect: async (options) => (await import('./elegoo-sdcp/elegoo-sdcp.ts')).connectElegooSdcp(options),
    discovery: elegooSdcpDiscovery,
  },
  'elegoo-mqtt': {
    connect: async (options) => (await import('./elegoo-mqtt/elegoo-mqtt.ts')).connectElegooMqtt(options),
    discovery: elegooMqttDiscovery,
  },
  creality: {
    connect: async (options) => (await import('./creality/creality.ts')).connectCreality(options),
    discovery: crealityDiscovery,
  },
  flashforge: {
    connect: async (options) => (await import('./flashforge/flashforge.ts')).connectFlashForge(options),
    discovery: flashForgeDiscovery,
  },
};

/** A workstation's drivers, by kind. */
export type Drivers = ReadonlyMap<string, Implementation & Readonly<{ manifest: Manifest }>>;

export const DRIVERS: Drivers = new Map(
  DRIVER_KINDS.map((kind) => [kind, { manifest: MANIFESTS[kind], ...IMPLEMENTATIONS[kind] }]),
);
