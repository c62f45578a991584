/** What the farm owns and sells: printers, filaments and parts. Everything is fixed, so every farm is the same. */
import type { DriverKind } from '#shared/drivers/manifests.ts';

/** Picks from a list that repeats without end. */
export function cycle<T>(choices: readonly T[], n: number): T {
  const choice = choices[n % choices.length];
  if (choice === undefined) throw new RangeError('There is nothing to choose from.');
  return choice;
}

export const numbered = (prefix: string, n: number) => `${prefix}-${String(n + 1).padStart(4, '0')}`;

export const WEB_SHOP = 'Web shop';
export const CUSTOMERS = [
  'Lindner Cycles',
  'Hofmann Switchgear',
  'Northbank Phones',
  'Weather & Sons',
  'City Museum',
  'Okafor Robotics',
  'St Brendan’s Secondary School',
  'Tidewater Marine Supplies',
  WEB_SHOP,
  'Brightside Dental Lab',
];

export const FILAMENTS = (
  [
    ['Bambu Lab', 'PLA', 'Jade White', '#fdfdfd', 2_290],
    ['Bambu Lab', 'PLA', 'Charcoal', '#2a2a2e', 2_290],
    ['Polymaker', 'PLA', 'Army Blue', '#3f5b7b', 1_990],
    ['Bambu Lab', 'PETG', 'Translucent Teal', '#77c4c9', 2_590],
    ['Prusament', 'PETG', 'Prusa Orange', '#ff6f1e', 2_990],
    ['Prusament', 'PETG', 'Jet Black', '#1c1c1c', 2_990],
    ['Prusament', 'PLA', 'Lipstick Red', '#d03036', 2_990],
    ['Prusament', 'ASA', 'Signal White', '#f2f2ee', 3_490],
    ['eSun', 'ABS', 'Grey', '#8a8d8f', 1_890],
    ['Polymaker', 'PLA', 'Forest Green', '#2f7d46', 1_990],
    ['Sunlu', 'PLA', 'Yellow', '#f5c518', 1_590],
    ['Sunlu', 'PETG', 'Sky Blue', '#3b8fe0', 1_690],
    ['eSun', 'TPU', 'Black', '#151515', 3_190],
    ['Polymaker', 'PC', 'Clear', '#dfe8ea', 4_490],
    ['Fillamentum', 'PLA', 'Lilac', '#a684c8', 2_790],
  ] as const
).map(([maker, material, colour, hex, priceCents], n) => ({
  id: numbered('F', n),
  maker,
  material,
  colour,
  hex,
  priceCents,
}));
export type Filament = (typeof FILAMENTS)[number];

/** In millimetres. */
export type Box = readonly [x: number, y: number, z: number, width: number, depth: number, height: number];

// A shape lists its boxes from back to front, which is the order in which they are drawn.
const tray = (width: number, depth: number, height: number): Box[] => [
  [0, 0, 0, width, depth, 2],
  [0, 0, 2, width, 3, height],
  [0, 3, 2, 3, depth - 6, height],
  [width - 3, 3, 2, 3, depth - 6, height],
  [0, depth - 3, 2, width, 3, height],
];
const angle = (width: number, depth: number, height: number): Box[] => [
  [0, 0, 0, 5, depth, height],
  [5, 0, 0, width - 5, 5, height],
];
const clip = (width: number, depth: number, height: number): Box[] => [
  [0, 0, 0, width, 3, height],
  [0, 3, 0, 3, depth - 6, height],
  [0, depth - 3, 0, width, 3, height],
];
const post = (width: number, depth: number, height: number): Box[] => [
  [0, 0, 0, width, depth, 4],
  [width / 3, depth / 3, 4, width / 3, depth / 3, height],
];

/** `count` parts on a plate. The weight and the time are those of the whole plate. */
type Layout = Readonly<{
  name: string;
  shape: readonly Box[];
  count: number;
  grams: number;
  minutes: number;
}>;
/** `layout` is for a bed of 256 mm. With `only`, the part is sliced for no other series. */
type Part = Readonly<{
  id: string;
  name: string;
  filament: Filament;
  /** For one part. */
  priceCents: number;
  layout: Layout;
  only?: readonly string[];
}>;

// prettier-ignore
export const PARTS: readonly Part[] = (
  [
    ['DIN rail clip', 'din_rail_clip_35mm_reinforced_v7', 1, clip(30, 20, 10), 18, 76, 568, 150],
    ['Sensor housing', 'Sensor_Housing_Bottom_IP54_rev_C', 3, tray(56, 40, 22), 8, 148, 980, 420],
    ['Lamp mount', 'handlebar_lamp_mount_31.8mm_left', 5, angle(44, 36, 18), 8, 92, 752, 360],
    ['Gridfinity bin 2×2', 'gridfinity_bin_2x2x6_with_label_tab', 9, tray(84, 84, 42), 4, 150, 820, 590],
    ['Phone stand', 'Phone_Stand_Adjustable_Base_v3', 0, post(60, 50, 30), 4, 132, 816, 690, ['P1S', 'X1C', 'MK4S']],
    ['Relay cover', 'relay_cover_8_channel_vented_rev12', 2, tray(70, 34, 14), 5, 65, 428, 480, ['K1C']],
    ['Cable chain link', 'cable_chain_link_15x20_openable', 4, clip(26, 22, 14), 24, 88, 944, 90],
    ['Display plinth', 'display_plinth_museum_case_120mm', 0, post(120, 120, 46), 1, 88, 824, 2_400, ['X1C', 'K1']],
    ['Rain gauge bracket', 'rain_gauge_funnel_bracket_v2.1', 7, angle(60, 50, 24), 6, 105, 582, 450, ['Voron', 'X1C']],
    ['Drawer divider', 'drawer_divider_corner_piece_tall', 2, angle(34, 34, 36), 12, 122, 876, 220],
    ['Control knob', 'Control_Knob_D-shaft_6mm_knurled', 6, post(24, 24, 16), 24, 58, 620, 120],
    ['Battery holder 4S', 'battery_holder_18650_4S_with_lid_slot', 8, tray(78, 70, 20), 3, 81, 980, 850, ['Voron', 'P1S']],
  ] as const
).map(([name, model, filament, shape, count, grams, minutes, priceCents, only], n) => ({
  // The uploads take the lower numbers, since each plate first gets a part of its own.
  id: numbered('PT', 100 + n),
  name,
  filament: cycle(FILAMENTS, filament),
  priceCents,
  layout: { name: model, shape, count, grams, minutes },
  ...(only && { only }),
}));

export function partNamed(name: string): Part {
  const part = PARTS.find((candidate) => candidate.name === name);
  if (part === undefined) throw new RangeError(`The farm has no ${name}.`);
  return part;
}

/** Printers that print the same files. */
export type Series = Readonly<{
  prefix: string;
  count: number;
  kind: DriverKind;
  maker: string;
  model: string;
  group: string;
  slots: number;
  bedMm: number;
  slicer: 'PrusaSlicer' | 'OrcaSlicer' | 'BambuStudio';
  /** The model as that slicer names it. */
  profile: string;
  /** Indexes into `FILAMENTS`. */
  filaments: readonly number[];
  hasCamera: boolean;
}>;

// prettier-ignore
const SERIES: readonly Series[] = [
  { prefix: 'P1S', count: 8, kind: 'bambu', maker: 'Bambu Lab', model: 'P1S', group: 'Rack A', slots: 1, bedMm: 256, slicer: 'BambuStudio', profile: 'Bambu Lab P1S', filaments: [0, 1, 2, 3], hasCamera: true },
  { prefix: 'X1C', count: 6, kind: 'bambu', maker: 'Bambu Lab', model: 'X1 Carbon', group: 'Rack B', slots: 4, bedMm: 256, slicer: 'BambuStudio', profile: 'Bambu Lab X1 Carbon', filaments: [0, 1, 9, 11], hasCamera: false },
  { prefix: 'MK4S', count: 8, kind: 'prusalink', maker: 'Prusa', model: 'MK4S', group: 'Prusa shelf', slots: 1, bedMm: 210, slicer: 'PrusaSlicer', profile: 'MK4S', filaments: [4, 5, 6, 2], hasCamera: false },
  { prefix: 'Voron', count: 4, kind: 'moonraker', maker: 'Voron', model: '2.4 350', group: 'Back room', slots: 1, bedMm: 350, slicer: 'OrcaSlicer', profile: 'Voron 2.4 350', filaments: [7, 8], hasCamera: true },
  { prefix: 'K1', count: 5, kind: 'moonraker', maker: 'Creality', model: 'K1 Max', group: 'Back room', slots: 1, bedMm: 300, slicer: 'OrcaSlicer', profile: 'Creality K1 Max', filaments: [9, 10, 11], hasCamera: true },
  { prefix: 'MK3S', count: 5, kind: 'octoprint', maker: 'Prusa', model: 'MK3S+', group: 'Workbench', slots: 1, bedMm: 210, slicer: 'PrusaSlicer', profile: 'MK3S', filaments: [6, 14, 4], hasCamera: false },
  { prefix: 'CC', count: 1, kind: 'elegoo-sdcp', maker: 'Elegoo', model: 'Centauri Carbon', group: 'Workbench', slots: 1, bedMm: 256, slicer: 'OrcaSlicer', profile: 'Elegoo Centauri Carbon', filaments: [0], hasCamera: true },
  { prefix: 'CC2', count: 1, kind: 'elegoo-mqtt', maker: 'Elegoo', model: 'Centauri Carbon 2', group: 'Workbench', slots: 1, bedMm: 256, slicer: 'OrcaSlicer', profile: 'Elegoo Centauri Carbon 2', filaments: [1], hasCamera: true },
  { prefix: 'K1C', count: 1, kind: 'creality', maker: 'Creality', model: 'K1C', group: 'Workbench', slots: 1, bedMm: 220, slicer: 'OrcaSlicer', profile: 'Creality K1C', filaments: [2], hasCamera: true },
  { prefix: 'AD5X', count: 1, kind: 'flashforge', maker: 'FlashForge', model: 'AD5X', group: 'Workbench', slots: 1, bedMm: 220, slicer: 'OrcaSlicer', profile: 'Flashforge AD5X', filaments: [3], hasCamera: true },
];

/** A part, sliced for a series. With `top`, its upper half is printed in that filament, by a second tool. */
export type Slice = Readonly<{
  series: Pick<Series, 'prefix' | 'bedMm' | 'slicer' | 'profile'>;
  part: Layout;
  filament: Filament;
  top?: Filament;
  /** The objects have no labels, so their number is a guess. */
  isUnlabelled?: boolean;
}>;

/** Print times, relative to those in `PARTS`. */
const PACE: Readonly<Record<Series['slicer'], number>> = {
  BambuStudio: 0.8,
  OrcaSlicer: 0.95,
  PrusaSlicer: 1.2,
};

/** A larger bed holds more. */
function sliceFor(series: Series, { id, name, layout, filament, priceCents }: Part) {
  const count = Math.round((layout.count * series.bedMm) / 256);
  const grams = Math.round((layout.grams * count) / layout.count);
  const minutes = Math.round((layout.minutes * count * PACE[series.slicer]) / layout.count);
  const isUnlabelled = name === 'Display plinth' && series.prefix === 'X1C';
  return {
    partId: id,
    priceCents,
    series,
    filament,
    part: { ...layout, count, grams, minutes },
    isUnlabelled,
  };
}

const usualFilaments = (series: Series) => series.filaments.map((n) => cycle(FILAMENTS, n));

/** Unless a part names its series, it is sliced for each one that usually holds its material. */
export const SLICES = PARTS.flatMap((part) =>
  SERIES.filter(
    (series) =>
      part.only?.includes(series.prefix) ??
      usualFilaments(series).some(({ material }) => material === part.filament.material),
  ).map((series) => sliceFor(series, part)),
);

const revised = cycle(
  SLICES.filter(({ partId }) => partId === partNamed('Phone stand').id),
  0,
);
/** A plate, and the earlier one that it has replaced. */
export const REVISION = {
  current: revised,
  earlier: {
    ...revised,
    part: { ...revised.part, name: 'Phone_Stand_Adjustable_Base_v2', grams: 122, minutes: 604 },
  },
};

/** `slice` is what the printer usually prints, in `filament`. Its slots hold `filaments`, starting with that one. */
export const PRINTERS = SERIES.flatMap((series, row) =>
  Array.from({ length: series.count }, (_, n) => {
    const filaments = Array.from({ length: series.slots }, (_, slot) =>
      cycle(usualFilaments(series), n + slot),
    );
    const filament = cycle(filaments, 0);
    const slices = SLICES.filter(
      (slice) => slice.series === series && slice.filament.material === filament.material,
    );
    const id = `${series.prefix}-${String(n + 1).padStart(2, '0')}`;
    return { id, series, slice: cycle(slices, n + row), filament, filaments };
  }),
);
