/** The controls that OctoPrint passes on to the firmware. */
import { MAX_OBJECTS, type PlateLayout } from '#shared/contract/printer-control.ts';
import { type Limits, SAFE_LIMITS } from '#shared/contract/printer-status.ts';
import { DriverError } from '../driver.ts';
import { boxOutline } from '../gcode.ts';
import { type HttpClient, parseJson } from '../http.ts';
import { MAX_TOOLS, PluginObjects, type Profile } from './messages.ts';

const PLUGIN = '/api/plugin/cancelobject';

/** Neither OctoPrint nor the firmware tells a heater's maximum. */
export const limitsOf = (profile: Profile | null): Limits =>
  profile?.heatedBed === false ? { ...SAFE_LIMITS, bedC: 0 } : SAFE_LIMITS;

/** Firmware answers a command for a heater that it lacks with an error, at which OctoPrint may disconnect. */
export function coolCommands(profile: Profile | null): string[] {
  const count = profile?.extruder?.sharedNozzle ? 1 : Math.min(profile?.extruder?.count ?? 1, MAX_TOOLS);
  return [
    ...(count === 1 ? ['M104 S0'] : Array.from({ length: count }, (_, tool) => `M104 T${tool} S0`)),
    ...(profile?.heatedBed === false ? [] : ['M140 S0']),
    ...(profile?.heatedChamber ? ['M141 S0'] : []),
  ];
}

async function listObjects(http: HttpClient) {
  const response = await http.request('POST', PLUGIN, { json: { command: 'objlist' } });
  return parseJson(http.check(response, { 404: 'unsupportedControl' }).body, PluginObjects).slice(
    0,
    MAX_OBJECTS,
  );
}

/** Needs the Cancel Objects plugin. */
export async function readLayout(http: HttpClient): Promise<PlateLayout> {
  const objects = (await listObjects(http)).map(({ object, min_x, min_y, max_x, max_y }) => ({
    id: object,
    name: object,
    outline: min_x < max_x && min_y < max_y ? boxOutline(min_x, min_y, max_x, max_y) : [],
  }));
  return { bed: null, objects };
}

/** The plugin takes its own numbers, so no name is sent. */
export async function cancelObjects(http: HttpClient, names: readonly string[]): Promise<void> {
  const wanted = (await listObjects(http)).filter(({ object }) => names.includes(object));
  if (wanted.length === 0) throw new DriverError('unknownObject');
  for (const { id } of wanted)
    http.check(await http.request('POST', PLUGIN, { json: { command: 'cancel', cancelled: id } }));
}
