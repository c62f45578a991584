/** The command that starts a print. */
import { randomInt } from 'node:crypto';
import { BAMBU_START_OPTIONS } from '#shared/drivers/bambu.ts';
import { resolveStartOptions } from '#shared/drivers/start-options.ts';
import type { StartRequest } from '../driver.ts';
import type { Print } from './messages.ts';
import { nozzleMapping } from './rack.ts';
import { amsMapping } from './trays.ts';

const MODES = ['off', 'on', 'auto'];

/** Like Bambu Studio, sends a calibration both as a mode and as a flag, which is true only for `on`. */
function optionFields(model: string | null, overrides: StartRequest['options']) {
  const options = resolveStartOptions(BAMBU_START_OPTIONS, model, overrides);
  return {
    // Firmware versions differ in the spelling.
    bed_leveling: options.bedLevelling === 'on',
    bed_levelling: options.bedLevelling === 'on',
    auto_bed_leveling: MODES.indexOf(options.bedLevelling),
    flow_cali: options.flowCalibration === 'on',
    extrude_cali_flag: MODES.indexOf(options.flowCalibration),
    extrude_cali_manual_mode: 0,
    nozzle_offset_cali: MODES.indexOf(options.nozzleOffsetCalibration),
    vibration_cali: options.vibrationCalibration === 'on',
    layer_inspect: options.firstLayerInspection === 'on',
    timelapse: options.timelapse === 'on',
  };
}

/** Throws `trayMissing` or `hotendMissing` if the tools cannot be mapped. */
export function projectFile(request: StartRequest, model: string | null, status: Print) {
  const { name, plateIndex, trays, filaments = [], options } = request;
  // A printer can take a repeated id for the previous print, and ignore the command.
  const id = String(randomInt(1, 2 ** 31 - 1));
  return {
    command: 'project_file',
    url: `ftp:///${name}`,
    file: name,
    param: `Metadata/plate_${plateIndex}.gcode`,
    subtask_name: name,
    subtask_id: id,
    task_id: id,
    project_id: id,
    profile_id: '0',
    md5: '',
    cfg: '0',
    bed_type: 'auto',
    ...optionFields(model, options),
    ...amsMapping(status, trays),
    ...(model === 'H2C' && nozzleMapping(status, filaments)),
  };
}
