/**
 * Builds G-code as the printer makers' forks of OrcaSlicer lay it out. **No slicer wrote these files.** The layout
 * follows ElegooSlicer's, Creality Print's and Orca-Flashforge's source code and printer profiles. The moves only trace
 * each object's outline, so nothing made here may be printed.
 */
import { crossSection } from '#shared/domain/files/weight.ts';
import { thumbnailComment } from './files.ts';

const DENSITY = 1.24;
const LAYER_MM = 0.2;
/** What `M6211` flushes at a change, and in the start code. */
const ELEGOO_FLUSH_MM = { change: 80, start: 200 };

type Maker = Readonly<{
  start: (tool: number) => string[];
  change: (tool: number) => string[];
  layer: (number: number) => string[];
  end: string[];
}>;

const MAKERS = {
  Elegoo: {
    // The start code imitates Cura's comments.
    start: (tool) => [
      `M6211 A1 L${ELEGOO_FLUSH_MM.start} T${tool} S210`,
      `T${tool}`,
      ';LAYER_COUNT:1',
      ';LAYER:0',
    ],
    change: (tool) => [`M6211 T${tool} L${ELEGOO_FLUSH_MM.change} M523 N523 Q210 R240 S210`, `T${tool}`],
    layer: (number) => [`;LAYER:${number}`],
    end: ['M140 S0', 'M104 S0', 'M84'],
  },
  Creality: {
    start: (tool) => ['START_PRINT EXTRUDER_TEMP=220 BED_TEMP=50', `T${tool}`],
    change: (tool) => [`T${tool}`],
    layer: () => [],
    end: ['END_PRINT'],
  },
  Flashforge: {
    start: (tool) => ['M104 S220', `T${tool}`],
    change: (tool) => [`T${tool}`],
    layer: () => [';AFTER_LAYER_CHANGE'],
    end: ['M104 S0 ; turn off temperature'],
  },
} satisfies Record<string, Maker>;

/** In millimetres. `x` and `y` are the front left corner. */
type Rectangle = readonly [x: number, y: number, width: number, depth: number];

export type ForkProject = Readonly<{
  /** As in the file's signature, such as `Creality_Print V6.0.3.1354`. */
  slicer: string;
  maker: keyof typeof MAKERS;
  model: string;
  bed: Rectangle;
  heightMm: number;
  filaments: readonly Readonly<{ type: string; name: string; colour: string }>[];
  objects: readonly Rectangle[];
  /** The tools of each layer, in order. Each traces every object. */
  layers: readonly (readonly number[])[];
  /** The filament for one outline. */
  outlineMm: number;
  time: string;
  thumbnail?: Uint8Array;
  /** Adds to the configuration block, or replaces a part of it. */
  settings?: Readonly<Record<string, string | number>>;
}>;

const corners = ([x, y, width, depth]: Rectangle) => [
  [x + width, y],
  [x + width, y + depth],
  [x, y + depth],
  [x, y],
];
const objectName = (index: number) => `part.stl_id_0_copy_${index}`;

function writeMoves({ maker, objects, layers, outlineMm }: ForkProject): string[] {
  const { start, change, layer, end }: Maker = MAKERS[maker];
  const outlines = objects.flatMap((object, index) => [
    `EXCLUDE_OBJECT_START NAME=${objectName(index)}`,
    `G1 X${object[0]} Y${object[1]}`,
    ...corners(object).map(([x, y]) => `G1 X${x} Y${y} E${outlineMm / 4}`),
    `EXCLUDE_OBJECT_END NAME=${objectName(index)}`,
  ]);
  let selected = layers[0]?.[0] ?? 0;
  return [
    '; EXECUTABLE_BLOCK_START',
    ...objects.map(
      (object, index) =>
        `EXCLUDE_OBJECT_DEFINE NAME=${objectName(index)} POLYGON=${JSON.stringify(corners(object))}`,
    ),
    'M73 P0',
    'G90',
    'M83',
    ...start(selected),
    ...layers.flatMap((tools, index) => {
      const z = ((index + 1) * LAYER_MM).toFixed(1);
      return [
        ';LAYER_CHANGE',
        `;Z:${z}`,
        ...layer(index + 1),
        `G1 Z${z}`,
        `M73 P${Math.floor((100 * index) / layers.length)}`,
        ...tools.flatMap((tool) => [...(tool === selected ? [] : change((selected = tool))), ...outlines]),
      ];
    }),
    ...end,
    'M73 P100 R0',
    '; EXECUTABLE_BLOCK_END',
    '',
  ];
}

/** Of these slicers, only ElegooSlicer counts what the firmware flushes. */
function writeTotals({ slicer, filaments, objects, layers, outlineMm, time }: ForkProject): string[] {
  const lengths = filaments.map(() => 0);
  layers.flat().forEach((tool, index, tools) => {
    const flushMm = index === 0 ? ELEGOO_FLUSH_MM.start : ELEGOO_FLUSH_MM.change;
    const isCounted = slicer.startsWith('Elegoo') && tool !== tools[index - 1];
    lengths[tool] = (lengths[tool] ?? 0) + outlineMm * objects.length + (isCounted ? flushMm : 0);
  });
  const list = (factor: number) => lengths.map((mm) => (mm * factor).toFixed(2)).join(', ');
  return [
    `; filament used [mm] = ${list(1)}`,
    `; filament used [cm3] = ${list(crossSection() / 1000)}`,
    `; filament used [g] = ${list((crossSection() * DENSITY) / 1000)}`,
    `; total layers count = ${layers.length}`,
    `; estimated printing time (normal mode) = ${time}`,
    '',
  ];
}

function writeSettings({ maker, model, bed, heightMm, filaments, settings }: ForkProject): string[] {
  const all = {
    change_filament_gcode: MAKERS[maker].change(0).join('\\n'),
    filament_colour: filaments.map(({ colour }) => colour).join(';'),
    filament_density: filaments.map(() => DENSITY).join(),
    filament_diameter: filaments.map(() => 1.75).join(),
    filament_settings_id: filaments.map(({ name }) => `"${name}"`).join(';'),
    filament_type: filaments.map(({ type }) => type).join(';'),
    flush_multiplier: 1,
    flush_volumes_matrix: filaments.flatMap((from) => filaments.map((to) => (from === to ? 0 : 280))).join(),
    nozzle_diameter: 0.4,
    printable_area: corners(bed)
      .map((point) => point.join('x'))
      .join(),
    printable_height: heightMm,
    printer_model: `${maker} ${model}`,
    ...settings,
  };
  const lines = Object.entries(all).map(([key, value]) => `; ${key} = ${value}`);
  return ['; CONFIG_BLOCK_START', ...lines, '; CONFIG_BLOCK_END', ''];
}

export function forkGcode(project: ForkProject): string {
  const { slicer, layers, thumbnail } = project;
  const header = [
    '; HEADER_BLOCK_START',
    `; generated by ${slicer} on 2026-01-01 at 12:00:00`,
    '; PrintRaft sample, built after the source code of that slicer. Do not print.',
    `; total layer number: ${layers.length}`,
    `; max_z_height: ${(layers.length * LAYER_MM).toFixed(2)}`,
    '; HEADER_BLOCK_END',
    '',
  ];
  const picture = thumbnail
    ? ['; THUMBNAIL_BLOCK_START', `${thumbnailComment(thumbnail, 256)}; THUMBNAIL_BLOCK_END`, '']
    : [];
  const summary = [...writeTotals(project), ...writeSettings(project)];
  // FlashForge's slicer puts the totals and settings first.
  const body = slicer.includes('Flash')
    ? [...summary, ...picture, ...writeMoves(project)]
    : [...picture, ...writeMoves(project), ...summary];
  return [...header, ...body, ''].join('\n');
}
