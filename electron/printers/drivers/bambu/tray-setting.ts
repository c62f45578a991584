/** The command that describes the filament in a tray without a tag. */
import { DriverError, type TraySetting } from '../driver.ts';
import type { Print } from './messages.ts';
import { trayAddress } from './trays.ts';

/** By material family: the id of Bambu Studio's generic profile, and its range of nozzle temperatures in °C. */
const GENERIC = new Map<string, readonly [profile: string, minC: number, maxC: number]>([
  ['PLA', ['GFL99', 190, 240]],
  ['PLA-CF', ['GFL98', 190, 240]],
  ['PETG', ['GFG99', 220, 270]],
  ['PETG-CF', ['GFG98', 240, 270]],
  ['PCTG', ['GFG97', 240, 270]],
  ['ABS', ['GFB99', 240, 280]],
  ['ASA', ['GFB98', 240, 280]],
  ['PC', ['GFC99', 260, 290]],
  ['PA', ['GFN99', 240, 280]],
  ['PA-CF', ['GFN98', 260, 300]],
  ['PP', ['GFP97', 220, 250]],
  ['TPU', ['GFU99', 200, 250]],
  ['PVA', ['GFS99', 190, 240]],
  ['BVOH', ['GFS97', 190, 240]],
  ['HIPS', ['GFS98', 220, 270]],
]);

/** A variant without a profile gets its polymer's. Throws `refused` if the printer cannot be told. */
export function filamentSetting({ slot, material, colourHex }: TraySetting, status: Print) {
  const type = GENERIC.has(material) ? material : (material.split('-')[0] ?? '');
  const generic = GENERIC.get(type);
  const address = trayAddress(status, slot);
  if (generic === undefined || address === null || colourHex === null) throw new DriverError('refused');
  const [profile, minC, maxC] = generic;
  return {
    command: 'ams_filament_setting',
    ...address,
    tray_info_idx: profile,
    tray_type: type,
    tray_color: `${colourHex.slice(1).toUpperCase()}FF`,
    nozzle_temp_min: minC,
    nozzle_temp_max: maxC,
  };
}
