/** How each family of slicers describes a print in G-code comments. */
import { MAX_TOOLS } from '#shared/domain/files/schema.ts';
import { typicalDensity } from '#shared/domain/files/weight.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { orcaColour, prusaColour } from './colours.ts';
import { duration, Fields, perTool, positive, unanimous } from './fields.ts';
import { flushingOf } from './flush.ts';
import type { Extruder, RawFilament, RawPrint } from './raw.ts';
import { type Box, objectOutline, outline, range } from './volume.ts';

export interface Dialect {
  read(fields: Fields, gcode: string): RawPrint;
  /** Whether something that the slicer always writes last is missing. */
  lacksFooter(fields: Fields, gcode: string): boolean;
  /** Comments that are worth searching the whole file for. */
  essentials?: RegExp[];
}

const times = <T>(length: number, make: (index: number) => T) => Array.from({ length }, (_, i) => make(i));

/** Looks up settings in the configuration block first, because custom start code may reuse their names. */
function slic3rSettings(fields: Fields, gcode: string) {
  const [, block = ''] = gcode.split(/^; (?:CONFIG_BLOCK_(?:START|END)|\w{1,20}_config = (?:begin|end))/m, 2);
  const config = new Fields(block);
  return (key: string) => config.first(key) ?? fields.last(key);
}

/**
 * Bambu Studio lists amounts only for the filaments in use, in ascending order. Version 2 names them in the
 * header. In older files they can only be inferred from the AMS commands. Undefined if they are not all found.
 */
function bambuTools(fields: Fields, gcode: string, count: number): number[] | undefined {
  const named = perTool(fields.first('filament')).map((number) => Number(number) - 1);
  const loaded = Array.from(gcode.matchAll(/^ {0,8}M620 S(\d{1,2})A/gm), ([, tool]) => Number(tool));
  return [named, distinct(loaded)]
    .find((tools) => tools.length === count && tools.every(Number.isInteger))
    ?.sort((a, b) => a - b);
}

const isBambu = (printerModel: string | undefined) => printerModel?.startsWith('Bambu Lab') ?? false;

/**
 * A profile's extruders, in the slicer's order. `physical` is `physical_extruder_map`, the printer's own number for
 * each, in which 1 is left. Only Bambu's two-nozzle printers have sides; other printers tie each tool to a nozzle.
 */
export function toExtruders(
  printerModel: string | undefined,
  diameters: readonly (string | undefined)[],
  physical: readonly (string | undefined)[],
): Extruder[] {
  const hasSides = diameters.length === 2 && (isBambu(printerModel) || physical.join() === '1,0');
  const left = Math.max(physical.indexOf('1'), 0);
  return diameters.map((diameter, index) => ({
    nozzleMm: positive(diameter),
    ...(hasSides && { side: index === left ? 'left' : 'right' }),
  }));
}

type Setting = (key: string) => string | undefined;

/** Where the plate cannot be chosen, OrcaSlicer still writes `High Temp Plate`. */
function plateType(setting: Setting): string | undefined {
  const type = setting('curr_bed_type');
  const isFixed = setting('support_multi_bed_types') === '0' && !isBambu(setting('printer_model'));
  return type === 'Default Plate' || (isFixed && type === 'High Temp Plate') ? undefined : type;
}

/** The settings of each filament in the project, by tool. */
function slic3rProfiles(
  setting: Setting,
  extruders: Extruder[],
  colourOf: typeof prusaColour,
): RawFilament[] {
  const list = (key: string) => perTool(setting(key));
  // Names may contain commas.
  const names = setting('filament_settings_id')?.split(';', MAX_TOOLS) ?? [];
  const map = list('filament_map');
  // Extruders are counted from 1. OrcaSlicer also writes a map of ones for printers that do not use it.
  const isMapped = extruders[0]?.side !== undefined || map.some((extruder) => extruder !== '1');
  const lists = ['filament_type', 'filament_colour', 'filament used [mm]', 'filament used [g]'].map(list);
  return times(Math.max(...lists.map(({ length }) => length), 1), (tool) => {
    const own = (key: string) => list(key)[tool];
    const profile = {
      tool,
      material: own('filament_type'),
      colour: own('filament_colour'),
      profileName: names[tool]?.replaceAll('"', ''),
      profileId: isBambu(setting('printer_model')) ? own('filament_ids') : undefined,
      diameterMm: positive(own('filament_diameter')),
      density: positive(own('filament_density')),
      ...extruders[isMapped ? Number(map[tool]) - 1 : tool],
    };
    return { ...profile, ...colourOf(profile, own('extruder_colour')) };
  });
}

/** The values that all profiles share, which therefore hold for a filament whose tool is unknown. */
function inCommon(profiles: RawFilament[]): Omit<RawFilament, 'tool'> {
  const keys = ['material', 'colour', 'defaultColour', 'diameterMm', 'density', 'nozzleMm', 'side'] as const;
  return Object.fromEntries(keys.map((key) => [key, unanimous(profiles.map((profile) => profile[key]))]));
}

/** Reads the comments of Slic3r's descendants. */
function readSlic3r(fields: Fields, gcode: string, colourOf: typeof prusaColour): RawPrint {
  const setting = slic3rSettings(fields, gcode);
  // Creality Print 5 follows the lengths with their sum, under the same key but with a colon.
  const listed = gcode.match(/(?<=^; filament used \[mm\] = ).+/gm)?.at(-1);
  const lengths = perTool(listed ?? fields.last('filament used [mm]', 'total filament length [mm]'));
  const volumes = perTool(fields.last('filament used [cm3]'));
  const weights = perTool(fields.last('filament used [g]', 'total filament weight [g]'));
  const count = Math.max(lengths.length, volumes.length, weights.length, 1);
  const listsEveryTool =
    fields.last('filament used [mm]', 'filament used [g]') !== undefined ||
    count === perTool(setting('filament_type')).length;
  const tools = listsEveryTool ? times(count, (tool) => tool) : bambuTools(fields, gcode, count);
  const printerModel = setting('printer_model');
  const extruders = toExtruders(
    printerModel,
    perTool(setting('nozzle_diameter')),
    perTool(setting('physical_extruder_map')),
  );
  const profiles = slic3rProfiles(setting, extruders, colourOf);

  const filaments = times(count, (position): RawFilament => {
    const tool = tools?.[position];
    return {
      ...(tool === undefined ? inCommon(profiles) : profiles[tool]),
      tool: tool ?? position,
      grams: positive(weights[position]),
      lengthMm: positive(lengths[position]),
      volumeMm3: positive(volumes[position], 1000),
    };
  });
  return {
    printerModel,
    nozzleMm: unanimous(extruders.map(({ nozzleMm }) => nozzleMm)),
    extruders,
    profiles,
    plateType: plateType(setting),
    bed: {
      ...outline(setting('printable_area') ?? setting('bed_shape')),
      height: positive(setting('printable_height') ?? setting('max_print_height')),
    },
    extent: {
      ...objectOutline(fields, gcode),
      height: positive(fields.first('max_z_height', 'max_layer_z')),
    },
    // Creality Print 5 also writes a "total" on a line of its own, which leaves out the filament changes.
    seconds: duration(
      /[^\n]; total estimated time:(.*)/.exec(gcode)?.[1] ??
        fields.last(
          'estimated printing time (normal mode)',
          'estimated printing time',
          'total estimated time',
        ),
    ),
    filaments,
    flushing: flushingOf(setting),
  };
}

const unclosed = (gcode: string, start: string, end: string) =>
  gcode.lastIndexOf(start) > gcode.lastIndexOf(end);

const TOTALS_AND_SETTINGS = [/^; (?:filament used \[|total filament length)/m, /^; filament_type = /m];

/** PrusaSlicer and SuperSlicer: totals and settings follow the moves. */
export const prusa: Dialect = {
  read: (fields, gcode) => readSlic3r(fields, gcode, prusaColour),
  lacksFooter: (_, gcode) => !/^; (?:total )?filament used/m.test(gcode),
  essentials: TOTALS_AND_SETTINGS,
};

/** Bambu Studio, OrcaSlicer and their forks, such as Creality Print 5 or later: the file is divided into marked blocks. */
export const orca: Dialect = {
  read: (fields, gcode) => readSlic3r(fields, gcode, orcaColour),
  essentials: TOTALS_AND_SETTINGS,
  lacksFooter: (_, gcode) =>
    ['HEADER', 'THUMBNAIL', 'CONFIG', 'EXECUTABLE'].some((block) =>
      unclosed(gcode, `; ${block}_BLOCK_START`, `; ${block}_BLOCK_END`),
    ),
};

/** CuraEngine writes this time before slicing, and only Cura's user interface replaces it. */
const CURA_PLACEHOLDER_TIME = '6666';

/**
 * The extent of the slicer's own moves, without the start code. CuraEngine's provisional header has the bounds
 * reversed.
 */
function curaExtent(fields: Fields): Box {
  const [x, y, z] = ['x', 'y', 'z'].map((axis) => {
    const [min = NaN, max = NaN] = ['min', 'max'].map((bound) =>
      Number(fields.first(bound + axis, `print.size.${bound}.${axis}`)),
    );
    return min <= max ? range([min, max]) : undefined;
  });
  return { x, y, height: z?.[1] };
}

/** A bed of `width`, `depth` and `height`, whose origin is in the corner or the centre. */
function bedOf([width, depth, height]: (string | undefined)[], isCentred = false): Box {
  const [x, y] = [width, depth].map((mm) =>
    range((isCentred ? [-0.5, 0.5] : [0, 1]).map((share) => share * Number(mm))),
  );
  return { x, y, height: positive(height) };
}

/** Cura in its Marlin, UltiGCode and Griffin flavours, and Creality Print 4: totals are in the header. */
export const cura: Dialect = {
  read(fields) {
    const amounts = perTool(fields.first('filament used'));
    const machine = fields.first('target_machine.name', 'machine name');
    // Cura omits the diameter, and assuming the usual 1.75 mm would miss most of the weight on these printers.
    const impliedDiameter =
      amounts.length > 0 && /^ultimaker (?!sketch|method)/i.test(machine ?? '') ? 2.85 : undefined;
    const isUltiGcode = fields.first('flavor') === 'UltiGCode';
    const filaments = times(amounts.length || MAX_TOOLS, (tool): RawFilament => {
      const own = (...keys: string[]) => perTool(fields.first(...keys))[tool];
      const train = (key: string) => fields.first(`extruder_train.${tool}.${key}`);
      const amount = amounts[tool];
      const isVolume = amount?.endsWith('mm3');
      const ultiVolume = isUltiGcode
        ? fields.first(tool === 0 ? 'material' : `material${tool + 1}`)
        : undefined;
      return {
        tool,
        material: own('material type', 'filament type', 'filament_type'),
        profileName: own('material name', 'filament name', 'filament_name'),
        grams: positive(own('filament weight')),
        lengthMm: isVolume ? undefined : positive(amount, amount?.endsWith('mm') ? 1 : 1000),
        volumeMm3: positive(isVolume ? amount : (train('material.volume_used') ?? ultiVolume)),
        diameterMm: positive(own('material diameter', 'filament diameter')) ?? impliedDiameter,
        density: positive(own('material density', 'filament density')),
        nozzleMm: positive(
          train('nozzle.diameter') ?? fields.first(`nozzle_diameter${tool + 1}`) ?? own('nozzle diameter'),
        ),
        guid: train('material.guid'),
      };
    });
    const time = fields.first('print.time', 'time');
    return {
      printerModel: machine === 'Unknown' ? undefined : machine,
      nozzleMm: positive(fields.first('nozzle diameter', 'nozzle_diameter')),
      seconds: positive(time === CURA_PLACEHOLDER_TIME ? fields.last('time_elapsed') : time),
      filaments,
      // A belt printer has no fixed build volume.
      ...(fields.first('machine is belt') !== 'true' && {
        bed: bedOf(['width', 'depth', 'height'].map((side) => fields.first(`machine ${side}`))),
        extent: curaExtent(fields),
      }),
    };
  },
  lacksFooter: (_, gcode) => unclosed(gcode, '\n;LAYER_COUNT:', ';End of Gcode'),
};

/** Finds the material in a profile name such as `[Raise3D] PLA 1.75mm`. */
const materialIn = (profile: string | undefined) =>
  profile
    ?.slice(0, 200)
    .split(/[\s_[\]()]/)
    .find((word) => typicalDensity(word) !== undefined);

export const ideaMaker: Dialect = {
  read(fields) {
    // The build volume, followed by the diameter of each nozzle.
    const dimensions = fields.first('dimension')?.split(' ', 3 + MAX_TOOLS) ?? [];
    const nozzles = dimensions.slice(3);
    // The lower and upper bounds of X, Y and Z.
    const bounds = fields.first('bounding box')?.split(' ', 6).map(Number) ?? [];
    return {
      printerModel: fields.first('printer type'),
      nozzleMm: positive(nozzles[0]),
      seconds: positive(fields.last('print time')),
      objectCount: positive(fields.first('total_num')),
      bed: bedOf(dimensions, fields.first('origin center') === '1'),
      extent: { x: range(bounds.slice(0, 2)), y: range(bounds.slice(2, 4)), height: bounds[5] },
      filaments: times(MAX_TOOLS, (tool) => {
        const own = (key: string) => fields.first(`filament ${key} #${tool + 1}`);
        return {
          tool,
          material: own('type') ?? materialIn(own('name')),
          profileName: own('name'),
          lengthMm: positive(fields.last(`material#${tool + 1} used`)),
          diameterMm: positive(own('diameter')),
          density: positive(own('density'), 0.001),
          nozzleMm: positive(nozzles[tool]),
        };
      }),
    };
  },
  lacksFooter: (fields) => fields.last('print time') === undefined,
};

/** Simplify3D lists its extruders in any order, each with the number of its tool. */
function simplify3dProfiles(fields: Fields): RawFilament[] {
  const tools = perTool(fields.first('extrudertoolheadnumber', 'toolheadnumber')).map(Number);
  const nozzles = perTool(fields.first('extruderdiameter', 'nozzlediameter'));
  return times(MAX_TOOLS, (tool) => ({ tool, nozzleMm: positive(nozzles[tools.indexOf(tool)]) }));
}

/** Simplify3D states one total for all tools. Version 5 renamed most keys. */
export const simplify3d: Dialect = {
  read: (fields) => ({
    nozzleMm: positive(fields.first('extruderdiameter', 'nozzlediameter')),
    seconds: duration(fields.last('build time')),
    objectNames: [...new Set(fields.all('applytomodels').flatMap((names) => names.split(',')))],
    bed: bedOf(['x', 'y', 'z'].map((axis) => fields.first(`stroke${axis}override`))),
    profiles: simplify3dProfiles(fields),
    filaments: [
      {
        ...simplify3dProfiles(fields)[0],
        tool: 0,
        profileName: fields.first('printmaterial'),
        material: materialIn(fields.first('printmaterial')),
        grams: positive(fields.last('plastic weight', 'material weight')),
        lengthMm: positive(fields.last('filament length', 'material length')),
        volumeMm3: positive(fields.last('plastic volume', 'material volume')),
      },
    ],
  }),
  lacksFooter: (fields) => fields.last('build time') === undefined,
};
