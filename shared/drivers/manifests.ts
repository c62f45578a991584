import { bambu } from './bambu.ts';
import { creality } from './creality.ts';
import { elegooMqtt } from './elegoo-mqtt.ts';
import { elegooSdcp } from './elegoo-sdcp.ts';
import { flashforge } from './flashforge.ts';
import { moonraker } from './moonraker.ts';
import { octoprint } from './octoprint.ts';
import { prusalink } from './prusalink.ts';

/** This build's drivers, in the order that forms list them. The keys are stored in connections, so they never change. */
export const MANIFESTS = {
  moonraker,
  octoprint,
  prusalink,
  bambu,
  'elegoo-sdcp': elegooSdcp,
  'elegoo-mqtt': elegooMqtt,
  creality,
  flashforge,
};

/** A stored connection's `kind` may be another, if a newer workstation saved it. */
export type DriverKind = keyof typeof MANIFESTS;
export const DRIVER_KINDS = Object.keys(MANIFESTS) as readonly DriverKind[];

/** What `printraft simulate-printer` runs by default. */
export const DEFAULT_KIND: DriverKind = 'moonraker';
