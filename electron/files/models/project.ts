/**
 * Finds what a 3MF holds beyond its shapes. The lists here name what is harmless, so anything that a slicer adds later
 * counts as a loss. They follow the writers of PrusaSlicer 2.9, Bambu Studio 2 and the 3MF specifications.
 */
import { z } from 'zod';
import { type Mesh, MESH_LOSSES, type MeshLoss } from '#shared/domain/files/schema.ts';
import type { Archive } from '../slicer/archive.ts';
import { readJson } from '../slicer/three-mf.ts';
import { type Attributes, scanTags } from './tags.ts';

/** PrusaSlicer's, and that of Bambu Studio and its forks. They describe objects, their volumes and the plates. */
export const MODEL_CONFIGS = ['metadata/slic3r_pe_model.config', 'metadata/model_settings.config'];
const HEIGHT_CODES = [
  'metadata/prusa_slicer_custom_gcode_per_print_z.xml',
  'metadata/custom_gcode_per_layer.xml',
];
const PRUSA_SETTINGS = 'metadata/slic3r_pe.config';
const BAMBU_SETTINGS = 'metadata/project_settings.config';
const READ_HERE = [...MODEL_CONFIGS, ...HEIGHT_CODES, PRUSA_SETTINGS, BAMBU_SETTINGS];
const MAX_SETTINGS_BYTES = 1024 * 1024;
/** More colours than this are certainly several. */
const MAX_COLOURS = 1_000;

const anyOf = (...patterns: string[]) => new RegExp(`^(?:${patterns.join('|')})$`);

const HARMLESS_ENTRY = anyOf(
  String.raw`.*(?:/|\.rels|\.model|\.png|\.jpe?g|\.svg)|\[content_types\]\.xml|auxiliaries/.*`,
  // Notes on how the shapes were cut or assembled, on the last slice, and on the sender's own printer and filament.
  String.raw`metadata/(?:prusa_slicer_)?(?:cut|wipe_tower)_information\.xml`,
  String.raw`metadata/(?:assembly_\w+|filament_sequence|plate_\d+)\.json`,
  String.raw`metadata/(?:slice_info|(?:filament|machine)_settings_\d+)\.config`,
);
const HARMLESS_TAG = anyOf(
  'model|metadata|metadatagroup|resources|object|mesh|vertices|vertex|triangles|triangle|components|component|build|item',
  'basematerials|base|colorgroup|color|trianglesets?|ref|refrange',
);
const HARMLESS_OF_TRIANGLE = new Set(['v1', 'v2', 'v3', 'pid', 'p1', 'p2', 'p3', 'face_property']);
/** Of an object, a volume or a plate. */
const HARMLESS_KEY = anyOf(
  String.raw`name|module|matrix|source_\w+|mesh_shared|uuid|assembly_src_guid|volume_type|part_type|modifier|extruder`,
  String.raw`plater_(?:id|name)|locked|bed_type|(?:limit_)?filament_\w*map\w*|\w+_file|(?:object|instance|identify)_id`,
  String.raw`(?:first_layer_|other_layers_)?print_sequence\w*|print_order|drop_to_buildplate`,
);
/** Of the whole project. The order chooses the filament, and the shop the printer. */
const HARMLESS_SETTING = anyOf(
  String.raw`name|from|version|inherits\w*|different_settings_to_system|\w*(?:settings_id|compatible_\w+)`,
  String.raw`(?:default_)?(?:filament|printer|printable|machine|nozzle|bed|extruder|flush|wipe_tower|prime_tower)_\w+`,
  'enable_prime_tower|curr_bed_type|print_sequence',
);
/** The types of code at a height that change the colour or the tool. */
const COLOUR_CODES = ['0', '2'];

const BambuSettings = z.looseObject({
  print_settings_id: z.string().optional(),
  /** The keys that differ from the maker's presets, first those of the process. Absent if there are none. */
  different_settings_to_system: z.array(z.string()).optional(),
});

/** The settings that somebody may have chosen. Only Bambu Studio and its forks say which are still the standard. */
function chosenIn(settings: z.output<typeof BambuSettings>): string[] {
  const { print_settings_id: preset, different_settings_to_system: changed } = settings;
  const isStandard = preset === undefined ? changed !== undefined : /^[\d.]+mm Standard @/.test(preset);
  return isStandard ? (changed?.[0]?.match(/\w+/g) ?? []) : Object.keys(settings);
}

export class Project {
  readonly #losses = new Set<MeshLoss>();
  /** The filaments of the objects and volumes that have been read. */
  readonly #filaments = new Set<string>();
  #object = { filament: '1', hasVolumes: false };
  #volume: { filament?: string } | null = null;
  #plate = 0;
  #usedPlate: number | undefined;
  /** By the id of their group, the colours that the model defines. */
  readonly #palettes = new Map<string, string[]>();
  #palette: string[] = [];
  #objectColour: Attributes = {};
  readonly #colours = new Set<string>();

  /** The gravest loss comes first. A model keeps a filament for each of its `bodies`. */
  losses(bodies = 1): Pick<Mesh, 'loses' | 'alsoLoses'> {
    if (this.#filaments.size > bodies || this.#colours.size > 1) this.#losses.add('filaments');
    const [loses, ...alsoLoses] = MESH_LOSSES.filter((loss) => this.#losses.has(loss));
    return { ...(loses && { loses }), ...(alsoLoses.length > 0 && { alsoLoses }) };
  }

  /** Reads everything but the models and `MODEL_CONFIGS`. */
  async readEntries(archive: Archive): Promise<void> {
    const has = (name: string) => archive.size(name) > 0;
    if (archive.names.some((name) => has(name) && !HARMLESS_ENTRY.test(name) && !READ_HERE.includes(name)))
      this.#losses.add('settings');
    for (const name of HEIGHT_CODES)
      await scanTags(archive.chunks(name), (tag, { type = '', gcode = '' }) => {
        const isColour = COLOUR_CODES.includes(type) || (type === '' && /^(?:M600|tool_change)/.test(gcode));
        if (tag === 'code' || tag === 'layer') this.#losses.add(isColour ? 'filaments' : 'pauses');
      });
    const ini = (await archive.head(PRUSA_SETTINGS, MAX_SETTINGS_BYTES)).toString('latin1');
    const json = has(BAMBU_SETTINGS) ? await readJson(archive, BAMBU_SETTINGS, BambuSettings) : {};
    const keys = [...(ini.match(/\b\w{1,99}(?= = )/g) ?? []), ...chosenIn(json ?? {})];
    if (json === undefined || !keys.every((key) => HARMLESS_SETTING.test(key.slice(0, 99))))
      this.#losses.add('settings');
  }

  /** Takes each tag of `MODEL_CONFIGS`. */
  visitConfig(tag: string, { subtype = 'normal_part', key, value = '' }: Attributes): void {
    if (tag === 'plate') this.#plate++;
    if (tag === 'model_instance' && (this.#usedPlate ??= this.#plate) !== this.#plate)
      this.#losses.add('plates');
    this.#followFilaments(tag, key === 'extruder' && value !== '0' ? value : undefined);
    const type = key === 'volume_type' ? value : subtype;
    if (type === 'negative_part' || type === 'NegativeVolume') this.#losses.add('negativeVolumes');
    else if (type === 'modifier_part' || type === 'ParameterModifier') this.#losses.add('modifiers');
    else if (key === 'modifier' && value === '1') this.#losses.add('modifiers');
    else if (type !== 'normal_part' && type !== 'ModelPart') this.#losses.add('settings');
    const isOff = key === 'spiral_mode' && ['0', 'false'].includes(value);
    if (key !== undefined && !HARMLESS_KEY.test(key.slice(0, 99)) && !isOff) this.#losses.add('settings');
  }

  /** A volume has its object's filament unless it names one. */
  #followFilaments(tag: string, filament: string | undefined): void {
    if (filament !== undefined) (this.#volume ?? this.#object).filament = filament;
    if (!['object', '/object', 'part', 'volume'].includes(tag)) return;
    const object = this.#object;
    if (this.#volume) this.#filaments.add(this.#volume.filament ?? object.filament);
    else if (tag === '/object' && !object.hasVolumes) this.#filaments.add(object.filament);
    this.#volume = tag === 'part' || tag === 'volume' ? {} : null;
    object.hasVolumes = true;
    if (tag === 'object') this.#object = { filament: '1', hasVolumes: false };
  }

  /** Takes each tag of the models. */
  visitModel(tag: string, attributes: Attributes): void {
    if (tag === 'vertex' || tag.startsWith('/')) return;
    if (tag === 'triangle') return this.#visitTriangle(attributes);
    const name = tag.slice(tag.indexOf(':') + 1);
    const { id = '', type = 'model', color, displaycolor } = attributes;
    if (!HARMLESS_TAG.test(name)) this.#losses.add(name.startsWith('texture') ? 'painting' : 'settings');
    if (name === 'object') this.#objectColour = attributes;
    if (name === 'object' && type.endsWith('support')) this.#losses.add('settings');
    if ((name === 'basematerials' || name === 'colorgroup') && this.#palettes.size < MAX_COLOURS)
      this.#palettes.set(id, (this.#palette = []));
    if ((name === 'base' || name === 'color') && this.#palette.length < MAX_COLOURS)
      this.#palette.push((color ?? displaycolor ?? '').slice(0, 7).toUpperCase());
    // Cura keeps an object's settings in the model.
    const [, setting] = /^cura:(.{1,99})/.exec(attributes['name'] ?? '') ?? [];
    if (name === 'metadata' && setting && setting !== 'version' && !HARMLESS_KEY.test(setting))
      this.#losses.add('settings');
  }

  #visitTriangle(attributes: Attributes): void {
    for (const name in attributes)
      if (!HARMLESS_OF_TRIANGLE.has(name) && attributes[name])
        this.#losses.add(name === 'mmu_segmentation' || name === 'paint_color' ? 'painting' : 'settings');
    const { pid = this.#objectColour['pid'], p1 = this.#objectColour['pindex'], p2, p3 } = attributes;
    if (pid === undefined || this.#colours.size > 1) return;
    for (const index of [p1 ?? '0', p2, p3])
      if (index !== undefined)
        this.#colours.add(this.#palettes.get(pid)?.[Number(index)] ?? `${pid}/${index}`);
  }
}
