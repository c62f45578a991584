/**
 * A printer's settings and variables hold whatever its owner wrote, under names that the owner chose. Neither a name nor the
 * look of a value shows that it is harmless, so only the settings that drivers read keep their values.
 */

/** The fields that hold settings, with everything inside. Klipper's `TYPE NAME` counts by its type. */
const SECTIONS =
  /^(configfile|settings|plugins|scripts|extra|variables?(_.*)?|save_variables|gcode_macro|delayed_gcode)( |$)/i;

/** Add a setting when a driver begins to read it. Its value is still redacted like any other. */
const READ_BY_DRIVERS = new RegExp(
  `^(${`nozzle_diameter max_temp scale extruder pause_on_runout
    automap_strategy box_count enable_box last_load_slot (filament|color)_slot\\d+ value_t\\d+
    bound_services restart_klipper_when_powered
    upnpUuid cancelobject`
    .split(/\s+/)
    .join('|')})$`,
);

/** Moonraker answers with its own as `config`, which in a request to an Elegoo is what the driver wrote. */
export const holdsSettings = (parent: string, field: string): boolean =>
  SECTIONS.test(field) || (parent === 'result' && field === 'config');

export const isHarmlessSetting = (field: string): boolean => READ_BY_DRIVERS.test(field);

/** A macro's commands without their arguments, which is enough to follow what it calls. */
export const commandsOf = (gcode: string): string =>
  (gcode.match(/(?<=^[ \t]*)[a-z_]\w*/gim) ?? []).join('\n');
