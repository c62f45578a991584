/** The settings of a print, which go both with its upload and with its start. */
import { DriverError, type StartRequest } from '../driver.ts';
import { AD5X, hasStation, hasStationFields, modelOf, traysOf } from './machine.ts';
import type { Detail } from './messages.ts';

type ToolMap = StartRequest['trays'];

const MAX_TOOL = 3;

/** Throws unless the printer would feed each tool from its slot. */
function materialMappings(detail: Detail, map: ToolMap) {
  const trays = traysOf(detail);
  // The station was plugged in or unplugged after the slots were chosen.
  if (hasStation(detail) !== map.length > 0) throw new DriverError('trayMissing');
  if (trays.some(({ external, loaded }) => external && loaded === false))
    throw new DriverError('trayMissing');
  return map.map(({ tool, slot }) => {
    const tray = trays[slot - 1];
    if (tool > MAX_TOOL) throw new DriverError('trayMissing', `T${tool}`);
    if (tray?.loaded !== true || tray.material === null) throw new DriverError('trayMissing', String(slot));
    // The slots are already chosen, so the file's own colours no longer matter.
    const colour = (tray.colourHex ?? '#ffffff').toUpperCase();
    return {
      toolId: tool,
      slotId: slot,
      materialName: tray.material,
      toolMaterialColor: colour,
      slotMaterialColor: colour,
    };
  });
}

/** The fields of `/printGcode` besides the file's name, as ff-api sends them to this model and firmware. */
export function jobFields(detail: Detail, map: ToolMap, levelingBeforePrint: boolean) {
  const mappings = materialMappings(detail, map);
  return {
    levelingBeforePrint,
    ...(modelOf(detail) === AD5X && { firstLayerInspection: false, timeLapseVideo: false }),
    ...(hasStationFields(detail) && {
      flowCalibration: false,
      useMatlStation: mappings.length > 0,
      gcodeToolCnt: mappings.length,
      materialMappings: mappings,
    }),
  };
}

/** The same settings as headers for `/uploadGcode`, where levelling counts only if the upload starts the print. */
export function jobHeaders(detail: Detail, map: ToolMap): Record<string, string> {
  const encode = (value: boolean | number | object) =>
    typeof value === 'object' ? Buffer.from(JSON.stringify(value)).toString('base64') : String(value);
  return Object.fromEntries(
    Object.entries(jobFields(detail, map, false)).map(([name, value]) => [name, encode(value)]),
  );
}

/** A key that is equal for the same file with the same slots, in any order. */
export const jobKey = (name: string, map: ToolMap): string =>
  JSON.stringify([name, ...map.map(({ tool, slot }) => `${tool}:${slot}`).sort()]);
