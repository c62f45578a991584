/** What the farm owns and sells: printers, filaments and parts. Everything is fixed, so every farm is the same. */
import type { DriverKind } from '#shared/drivers/manifests.ts';

/** Picks from a list that repeats without end. */
export function cycle<T>(choices: readonly T[], n: number): T {
  const choice = choices[n % choices.length];
  if (choice === undefined) throw new RangeError('There is nothing to choose from.');
  return choice;
}

export const numbered = (prefix: string, n: number) => `${prefix}-${String(n + 1).padStart(4, '0')}`;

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

/** The weight and the time are those of a whole plate, with `count` parts. */
const PARTS = (
  [
    ['din_rail_clip_35mm_reinforced_v7', clip(30, 20, 10), 9, 38, 142],
    ['Sensor_Housing_Bottom_IP54_rev_C', tray(56, 40, 22), 4, 74, 263],
    ['handlebar_lamp_mount_31.8mm_left', angle(44, 36, 18), 4, 46, 188],
    ['gridfinity_bin_2x2x6_with_label_tab', tray(84, 84, 42), 1, 58, 131],
    ['Phone_Stand_Adjustable_Base_FINAL_v3', post(60, 50, 30), 2, 66, 204],
    ['relay_cover_8_channel_vented_rev12', tray(70, 34, 14), 4, 52, 171],
    ['cable_chain_link_15x20_openable', clip(26, 22, 14), 12, 44, 236],
    ['display_plinth_museum_case_120mm', post(120, 120, 46), 1, 88, 412],
    ['rain_gauge_funnel_bracket_v2.1', angle(60, 50, 24), 2, 35, 97],
    ['drawer_divider_corner_piece_tall', angle(34, 34, 36), 6, 61, 219],
    ['Control_Knob_D-shaft_6mm_knurled', post(24, 24, 16), 12, 29, 155],
    ['battery_holder_18650_4S_with_lid_slot', tray(78, 70, 20), 2, 81, 327],
  ] as const
).map(([name, shape, count, grams, minutes]) => ({ name, shape, count, grams, minutes }));
type Part = Readonly<{ name: string; shape: readonly Box[]; count: number; grams: number; minutes: number }>;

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
  part: Part;
  filament: Filament;
  top?: Filament;
}>;

/** One for each printer of a series, and two more. */
export const SLICES: readonly Slice[] = SERIES.flatMap((series, row) =>
  Array.from({ length: series.count + 2 }, (_, n) => ({
    series,
    part: cycle(PARTS, n + row * 5),
    filament: cycle(FILAMENTS, cycle(series.filaments, n)),
  })),
);

/** `slice` is what the printer usually prints, and `filaments` what its slots hold, starting with that of `slice`. */
export const PRINTERS = SERIES.flatMap((series) =>
  SLICES.filter((slice) => slice.series === series)
    .slice(0, series.count)
    .map((slice, n) => ({
      id: `${series.prefix}-${String(n + 1).padStart(2, '0')}`,
      series,
      slice,
      filaments: Array.from({ length: series.slots }, (_, slot) =>
        cycle(FILAMENTS, cycle(series.filaments, n + slot)),
      ),
    })),
);
