/** The soak test's 20 printers, and the files that they print. */
import { createHash } from 'node:crypto';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { cycle, type Filament, FILAMENTS, type Slice } from '../../cli/demo/farm/catalogue.ts';
import { writeSlicedFile } from '../../cli/demo/farm/slicer.ts';

const WHITE_PLA = cycle(FILAMENTS, 0);
const BLACK_PLA = cycle(FILAMENTS, 1);
const ORANGE_PETG = cycle(FILAMENTS, 4);
export const STOCKED = [WHITE_PLA, BLACK_PLA, ORANGE_PETG];

/** Printers that print the same files. */
export type Series = Slice['series'] &
  Readonly<{
    count: number;
    kind: DriverKind;
    maker: string;
    model: string;
    slots: number;
    changer?: string;
    /** A printer with one slot has its spool changed between these. */
    filaments: readonly Filament[];
  }>;

const TWO = [BLACK_PLA, ORANGE_PETG];

// prettier-ignore
export const SERIES: readonly Series[] = [
  { prefix: 'X1C', count: 3, kind: 'bambu', maker: 'Bambu Lab', model: 'X1 Carbon', slots: 5, filaments: STOCKED, bedMm: 256, slicer: 'BambuStudio', profile: 'Bambu Lab X1 Carbon' },
  { prefix: 'A1', count: 1, kind: 'bambu', maker: 'Bambu Lab', model: 'A1', slots: 1, filaments: [ORANGE_PETG], bedMm: 256, slicer: 'BambuStudio', profile: 'Bambu Lab A1' },
  { prefix: 'Voron', count: 3, kind: 'moonraker', maker: 'Voron', model: '2.4 350', slots: 1, filaments: TWO, bedMm: 350, slicer: 'OrcaSlicer', profile: 'Voron 2.4 350' },
  { prefix: 'Trident', count: 2, kind: 'moonraker', maker: 'Voron', model: 'Trident 300', slots: 4, changer: 'happy-hare', filaments: STOCKED, bedMm: 300, slicer: 'OrcaSlicer', profile: 'Voron Trident 300' },
  { prefix: 'MK4S', count: 3, kind: 'prusalink', maker: 'Prusa', model: 'MK4S', slots: 1, filaments: TWO, bedMm: 210, slicer: 'PrusaSlicer', profile: 'MK4S' },
  { prefix: 'MK3S', count: 2, kind: 'octoprint', maker: 'Prusa', model: 'MK3S+', slots: 1, filaments: TWO, bedMm: 210, slicer: 'PrusaSlicer', profile: 'MK3S' },
  { prefix: 'CC', count: 2, kind: 'elegoo-sdcp', maker: 'Elegoo', model: 'Centauri Carbon', slots: 1, filaments: TWO, bedMm: 256, slicer: 'OrcaSlicer', profile: 'Elegoo Centauri Carbon' },
  { prefix: 'CC2', count: 2, kind: 'elegoo-mqtt', maker: 'Elegoo', model: 'Centauri Carbon 2', slots: 4, filaments: STOCKED, bedMm: 256, slicer: 'OrcaSlicer', profile: 'Elegoo Centauri Carbon 2' },
  { prefix: 'K1C', count: 1, kind: 'creality', maker: 'Creality', model: 'K1C', slots: 1, filaments: [WHITE_PLA], bedMm: 220, slicer: 'OrcaSlicer', profile: 'Creality K1C' },
  { prefix: 'AD5M', count: 1, kind: 'flashforge', maker: 'FlashForge', model: 'Adventurer 5M Pro', slots: 1, filaments: [WHITE_PLA], bedMm: 220, slicer: 'OrcaSlicer', profile: 'Flashforge Adventurer 5M Pro' },
];

export type Design = Readonly<{
  series: Series;
  name: string;
  content: Uint8Array;
  sha1: string;
  partsPerPlate: number;
  plateMg: number;
  /** By tool. */
  filaments: readonly Filament[];
  /** The product that consists of one such part. Null for a customer's own file, whose spares are not kept. */
  sku: string | null;
}>;

function designsOf(series: Series): Design[] {
  const plain = series.filaments.map((filament) => ({ filament }));
  const colours = [...plain, series.slots > 1 ? { filament: BLACK_PLA, top: WHITE_PLA } : cycle(plain, 0)];
  return colours.map((colour, n) => {
    const shape = [[0, 0, 0, 20, 20, 10]] as const;
    const part = { name: `part${n + 1}`, shape, count: 2 + (n % 3), grams: 16 + 4 * n, minutes: 20 };
    const slice: Slice = { series, part, ...colour };
    const { name, content } = writeSlicedFile(slice);
    return {
      series,
      name,
      content,
      partsPerPlate: part.count,
      plateMg: part.grams * 1000,
      sha1: createHash('sha1').update(content).digest('hex'),
      filaments: slice.top ? [slice.filament, slice.top] : [slice.filament],
      sku: n === 1 ? null : `${series.prefix}-${n + 1}`,
    };
  });
}

export const DESIGNS: readonly Design[] = SERIES.flatMap(designsOf);
