/** Writes sliced files in the layout of Bambu Studio and OrcaSlicer. Each body is the outline of its box, so never print one. */
import { distinct } from '#shared/lib/arrays.ts';
import { zip } from '../../slicer/testing/files.ts';

export type Program = Readonly<{ name: 'BambuStudio' | 'OrcaSlicer'; version: string }>;
export const STUDIO: Program = { name: 'BambuStudio', version: '02.08.01.55' };
export const ORCA: Program = { name: 'OrcaSlicer', version: '2.4.2' };

type Span = readonly [number, number];
export type Block = Readonly<{ x: Span; y: Span; z: Span; tool: number }>;
export type Thing = Readonly<{ id: number; name: string; blocks: readonly Block[] }>;
/** As the settings block spells them. */
export type Values = Readonly<Record<string, string>>;

const LAYER_MM = 0.2;
const FILAMENT_PER_MM = 0.04;

/** A P1S with two filaments in its project. */
export const PRESET: Values = {
  printer_model: 'Bambu Lab P1S',
  printer_settings_id: 'Workshop P1S',
  nozzle_diameter: '0.4',
  printable_area: '0x0,256x0,256x256,0x256',
  printable_height: '250',
  bed_exclude_area: '0x0,18x0,18x28,0x28',
  curr_bed_type: 'Textured PEI Plate',
  textured_plate_temp: '55,55',
  nozzle_temperature: '220,220',
  filament_type: 'PLA;PLA',
  filament_ids: 'GFA00;GFA00',
  filament_colour: '#000000;#FFFFFF',
  filament_density: '1.24,1.24',
  filament_diameter: '1.75,1.75',
  flush_multiplier: '1',
  flush_volumes_matrix: '0,600,170,0',
  sparse_infill_density: '15%',
  enable_support: '0',
  enable_prime_tower: '1',
  prime_tower_width: '35',
  wipe_tower_x: '165',
  wipe_tower_y: '200',
  print_sequence: 'by layer',
  post_process: '',
  machine_start_gcode:
    'G28\\nM190 S[textured_plate_temp]\\nM109 S[nozzle_temperature]\\nG29\\nG90\\nM83\\nG1 X20 Y5 Z0.2\\nG1 X200 E10',
  machine_end_gcode: 'M400\\nM140 S0\\nM104 S0',
};

function outline({ x, y }: Block): string[] {
  const left = x[0] + 0.2;
  const right = x[1] - 0.2;
  const front = y[0] + 0.2;
  const back = y[1] - 0.2;
  const to = (toX: number, toY: number, mm: number) =>
    `G1 X${toX.toFixed(3)} Y${toY.toFixed(3)}${mm ? ` E${(mm * FILAMENT_PER_MM).toFixed(4)}` : ''}`;
  const width = right - left;
  const depth = back - front;
  return [
    to(left, front, 0),
    to(right, front, width),
    to(right, back, depth),
    to(left, back, width),
    to(left, front, depth),
  ];
}

function layersOf(things: readonly Thing[], tower: Block | null, isBambu: boolean) {
  const lines: string[] = [];
  const usedMm = new Map<number, number>();
  const blocks = things.flatMap((thing) => thing.blocks);
  const count = Math.round(Math.max(...blocks.map(({ z }) => z[1])) / LAYER_MM);
  let selected = blocks[0]?.tool ?? 0;
  function draw(block: Block, feature: string): void {
    const { tool, x, y } = block;
    if (tool !== selected) lines.push(`T${(selected = tool)}`);
    lines.push(isBambu ? `; FEATURE: ${feature}` : `;TYPE:${feature}`, ...outline(block));
    usedMm.set(tool, (usedMm.get(tool) ?? 0) + 2 * (x[1] - x[0] + y[1] - y[0]) * FILAMENT_PER_MM);
  }
  for (let layer = 1; layer <= count; layer++) {
    const middleMm = (layer - 0.5) * LAYER_MM;
    lines.push(isBambu ? '; CHANGE_LAYER' : ';LAYER_CHANGE', `G1 Z${(layer * LAYER_MM).toFixed(1)}`);
    for (const { id, name, blocks: own } of things) {
      const label = isBambu ? `, unique label id: ${id}` : ` ${name} id:${id} copy 0`;
      lines.push(`; ${isBambu ? 'start ' : ''}printing object${label}`);
      for (const block of own) if (block.z[0] < middleMm && middleMm < block.z[1]) draw(block, 'Outer wall');
      lines.push(`; stop printing object${label}`);
    }
    if (tower) draw({ ...tower, tool: selected }, 'Prime tower');
  }
  return { lines, usedMm: [...usedMm].sort(([a], [b]) => a - b) };
}

export function imitate({ name, version }: Program, given: Values, things: readonly Thing[], modelId = '') {
  const tools = distinct(things.flatMap(({ blocks }) => blocks.map(({ tool }) => tool)));
  const hasTower = given['enable_prime_tower'] === '1' && tools.length > 1;
  const values: Values = { ...given, enable_prime_tower: String(Number(hasTower)) };
  const valueOf = (key: string, tool = tools[0] ?? 0) => values[key]?.split(/[,;]/)[tool] ?? '';
  const expand = (key: string) =>
    (values[key] ?? '').replace(/\[(\w+)\]/g, (_, setting: string) => valueOf(setting)).split('\\n');
  const x = Number(values['wipe_tower_x']);
  const y = Number(values['wipe_tower_y']);
  const tower: Block = {
    x: [x, x + Number(values['prime_tower_width'])],
    y: [y, y + 10],
    z: [0, 0],
    tool: 0,
  };
  const isBambu = values['printer_model']?.startsWith('Bambu Lab') ?? false;
  const { lines, usedMm } = layersOf(things, hasTower ? tower : null, isBambu);
  const custom = isBambu ? '; FEATURE: Custom' : ';TYPE:Custom';
  const block = [
    '; CONFIG_BLOCK_START',
    ...Object.entries(values).map(([key, value]) => `; ${key} = ${value}`),
    '; CONFIG_BLOCK_END',
  ];
  const lengths =
    values['filament_type']?.split(';').map((_, tool) => new Map(usedMm).get(tool)?.toFixed(2) ?? '0') ?? [];
  const gcode = [
    '; HEADER_BLOCK_START',
    name === 'BambuStudio'
      ? `; ${name} ${version}`
      : `; generated by ${name} ${version} on ${new Date().toISOString()}`,
    '; HEADER_BLOCK_END',
    isBambu ? block : [],
    '; EXECUTABLE_BLOCK_START',
    custom,
    expand('machine_start_gcode'),
    `T${tools[0]}`,
    lines,
    custom,
    expand('machine_end_gcode'),
    '; EXECUTABLE_BLOCK_END',
    `; filament used [mm] = ${lengths.join(', ')}`,
    '; estimated printing time (normal mode) = 10m 0s',
    isBambu ? [] : block,
    '',
  ]
    .flat()
    .join('\n');
  const summary = [
    '<config><plate><metadata key="index" value="1"/><metadata key="prediction" value="600"/>',
    `<metadata key="printer_model_id" value="${modelId}"/>`,
    things.map((thing) => `<object identify_id="${thing.id}" name="${thing.name}" skipped="false"/>`),
    usedMm.map(
      ([tool, mm]) =>
        `<filament id="${tool + 1}" type="${valueOf('filament_type', tool)}" color="${valueOf('filament_colour', tool)}" used_m="${(mm / 1_000).toFixed(2)}" used_g="${(mm * 0.003).toFixed(2)}"/>`,
    ),
    '</plate></config>',
  ];
  const packaged = zip({
    '3D/3dmodel.model': `<model><metadata name="Application">${name}-${version}</metadata></model>`,
    'Metadata/project_settings.config': JSON.stringify(given),
    'Metadata/slice_info.config': summary.flat().join('\n'),
    'Metadata/plate_1.gcode': gcode,
  });
  return { gcode, packaged };
}

/** The file of a customer's key ring, which a shop would choose as a profile. It has a body for each of `tools`. */
export function imitatedProfile(program: Program, changes: Values = {}, tools = [0]) {
  const blocks = tools.map((tool, level): Block => ({
    x: [100, 130],
    y: [100, 120],
    z: [level, level + 1],
    tool,
  }));
  return imitate(program, { ...PRESET, ...changes }, [{ id: 7, name: 'Key ring for Emma', blocks }], 'C12');
}
