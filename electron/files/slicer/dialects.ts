/** How each family of slicers describes a print in G-code comments. */
import { MAX_TOOLS } from '../../../shared/domain/files/metadata.ts';
import { typicalDensity } from '../../../shared/domain/files/weight.ts';
import { duration, Fields, perTool, positive, unanimous } from './fields.ts';
import type { RawFilament, RawPrint } from './raw.ts';

export interface Dialect {
  read(fields: Fields, gcode: string): RawPrint;
  /** Whether something that the slicer always writes last is missing. */
  isTruncated(fields: Fields, gcode: string): boolean;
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
  return [named, [...new Set(loaded)]]
    .find((tools) => tools.length === count && tools.every(Number.isInteger))
    ?.sort((a, b) => a - b);
}

/** Descendants of Slic3r. `colourKeys` are the settings that give a tool's colour, in order of precedence. */
function readSlic3r(fields: Fields, gcode: string, colourKeys: string[]): RawPrint {
  const setting = slic3rSettings(fields, gcode);
  const lengths = perTool(fields.last('filament used [mm]', 'total filament length [mm]'));
  const volumes = perTool(fields.last('filament used [cm3]'));
  const weights = perTool(fields.last('filament used [g]', 'total filament weight [g]'));
  const count = Math.max(lengths.length, volumes.length, weights.length, 1);
  const listsEveryTool =
    fields.last('filament used [mm]', 'filament used [g]') !== undefined ||
    count === perTool(setting('filament_type')).length;
  const tools = listsEveryTool ? times(count, (tool) => tool) : bambuTools(fields, gcode, count);
  const nozzles = perTool(setting('nozzle_diameter'));

  const filaments = times(count, (position): RawFilament => {
    const tool = tools?.[position];
    const own = (key: string) => {
      const values = perTool(setting(key));
      return tool === undefined ? unanimous(values) : values[tool];
    };
    // Bambu's two-nozzle printers assign each filament to a nozzle, counted from 1.
    const mapped = nozzles.length === 2 ? positive(own('filament_map')) : undefined;
    return {
      tool: tool ?? position,
      material: own('filament_type'),
      colour: colourKeys.map(own).find(Boolean),
      grams: positive(weights[position]),
      lengthMm: positive(lengths[position]),
      volumeMm3: positive(volumes[position], 1000),
      diameterMm: positive(own('filament_diameter')),
      density: positive(own('filament_density')),
      nozzleMm: positive(mapped ? nozzles[mapped - 1] : own('nozzle_diameter')),
    };
  });
  return {
    printerModel: setting('printer_model'),
    nozzleMm: positive(nozzles[0]),
    seconds: duration(
      /; total estimated time:(.*)/.exec(gcode)?.[1] ??
        fields.last('estimated printing time (normal mode)', 'estimated printing time'),
    ),
    filaments,
  };
}

const unclosed = (gcode: string, start: string, end: string) =>
  gcode.lastIndexOf(start) > gcode.lastIndexOf(end);

/** PrusaSlicer and SuperSlicer: totals and settings follow the moves. */
export const prusa: Dialect = {
  read: (fields, gcode) => readSlic3r(fields, gcode, ['extruder_colour', 'filament_colour']),
  isTruncated: (_, gcode) =>
    !/^; (?:total )?filament used/m.test(gcode) || unclosed(gcode, '_config = begin', '_config = end'),
};

/** Bambu Studio, OrcaSlicer and Creality Print 5 or later: the file is divided into marked blocks. */
export const orca: Dialect = {
  read: (fields, gcode) => readSlic3r(fields, gcode, ['filament_colour']),
  isTruncated: (_, gcode) =>
    ['HEADER', 'THUMBNAIL', 'CONFIG', 'EXECUTABLE'].some((block) =>
      unclosed(gcode, `; ${block}_BLOCK_START`, `; ${block}_BLOCK_END`),
    ),
};

/** CuraEngine writes this time before slicing, and only Cura's user interface replaces it. */
const CURA_PLACEHOLDER_TIME = '6666';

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
        grams: positive(own('filament weight')),
        lengthMm: isVolume ? undefined : positive(amount, amount?.endsWith('mm') ? 1 : 1000),
        volumeMm3: positive(isVolume ? amount : (train('material.volume_used') ?? ultiVolume)),
        diameterMm: positive(own('material diameter', 'filament diameter')) ?? impliedDiameter,
        density: positive(own('material density', 'filament density')),
        nozzleMm: positive(train('nozzle.diameter')),
        guid: train('material.guid'),
      };
    });
    const time = fields.first('print.time', 'time');
    return {
      printerModel: machine === 'Unknown' ? undefined : machine,
      nozzleMm: positive(fields.first('nozzle diameter', 'nozzle_diameter')),
      seconds: positive(time === CURA_PLACEHOLDER_TIME ? fields.last('time_elapsed') : time),
      filaments,
    };
  },
  isTruncated: (_, gcode) => unclosed(gcode, '\n;LAYER_COUNT:', ';End of Gcode'),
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
    const nozzles =
      fields
        .first('dimension')
        ?.split(' ', 3 + MAX_TOOLS)
        .slice(3) ?? [];
    return {
      printerModel: fields.first('printer type'),
      nozzleMm: positive(nozzles[0]),
      seconds: positive(fields.last('print time')),
      objectCount: positive(fields.first('total_num')),
      filaments: times(MAX_TOOLS, (tool) => {
        const own = (key: string) => fields.first(`filament ${key} #${tool + 1}`);
        return {
          tool,
          material: own('type') ?? materialIn(own('name')),
          lengthMm: positive(fields.last(`material#${tool + 1} used`)),
          diameterMm: positive(own('diameter')),
          density: positive(own('density'), 0.001),
          nozzleMm: positive(nozzles[tool]),
        };
      }),
    };
  },
  isTruncated: (fields) => fields.last('print time') === undefined,
};

/** Simplify3D states one total for all tools. Version 5 renamed most keys. */
export const simplify3d: Dialect = {
  read: (fields) => ({
    nozzleMm: positive(fields.first('extruderdiameter', 'nozzlediameter')),
    seconds: duration(fields.last('build time')),
    objectCount: new Set(fields.all('applytomodels').flatMap((names) => names.split(','))).size || undefined,
    filaments: [
      {
        tool: 0,
        material: materialIn(fields.first('printmaterial')),
        grams: positive(fields.last('plastic weight', 'material weight')),
        lengthMm: positive(fields.last('filament length', 'material length')),
        volumeMm3: positive(fields.last('plastic volume', 'material volume')),
      },
    ],
  }),
  isTruncated: (fields) => fields.last('build time') === undefined,
};
