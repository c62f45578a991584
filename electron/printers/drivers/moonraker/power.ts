/** Moonraker's `[power]` devices switch anything, from the printer to its lamp, and do not say which. */
import type { PowerConfig, PowerDevice } from './messages.ts';

const ACCESSORY =
  /light|lamp|licht|(?<![a-z])leds?(?![a-z])|fan|filter|exhaust|dry|trockn|cam|heater|chamber|enclosure|screen/i;
const PRINTER = /printer|drucker|psu/i;

/** `maybeOff` counts as off only if Klipper has also lost its board. */
export type Supply = 'off' | 'maybeOff' | 'unknown';

function isBound({ device }: PowerDevice, config: PowerConfig): boolean {
  const { bound_services, restart_klipper_when_powered } = config[`power ${device}`] ?? {};
  return (
    restart_klipper_when_powered === true || (bound_services ?? []).some((name) => name.startsWith('klipper'))
  );
}

/** The devices that surely switch the printer, by their settings or else by their names. */
export function printerSwitches(devices: readonly PowerDevice[], config: PowerConfig): PowerDevice[] {
  const bound = devices.filter((device) => isBound(device, config));
  return bound.length > 0
    ? bound
    : devices.filter(({ device }) => PRINTER.test(device) && !ACCESSORY.test(device));
}

export function supplyOf(devices: readonly PowerDevice[], config: PowerConfig): Supply {
  const isOff = ({ status }: PowerDevice) => status === 'off';
  const switches = printerSwitches(devices, config);
  const off = switches.filter(isOff);
  // Of several devices that are named after the printer, one may switch something beside it.
  if (off.length > 0)
    return off.length === switches.length || off.some((device) => isBound(device, config))
      ? 'off'
      : 'maybeOff';
  if (switches.length > 0) return 'unknown';
  // A `klipper_device` is a pin of the board itself.
  const others = devices.filter(({ device, type }) => type !== 'klipper_device' && !ACCESSORY.test(device));
  return others.length > 0 && others.every(isOff) ? 'maybeOff' : 'unknown';
}
