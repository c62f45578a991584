/** The soak test's 20 printers, the files that they print, and what the shop sells. */
import { createHash } from 'node:crypto';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { distinct } from '#shared/lib/arrays.ts';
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

/** A sliced file. */
export type Design = Readonly<{
  series: Series;
  /** The name of the part that it makes. */
  part: string;
  name: string;
  content: Uint8Array;
  sha1: string;
  partsPerPlate: number;
  plateMg: number;
  /** As sliced, by tool. */
  filaments: readonly Filament[];
}>;

/** A part in one colour, as a customer orders it. */
export type Article = Readonly<{
  part: string;
  designs: readonly Design[];
  /** By tool. */
  filaments: readonly Filament[];
  /** The product that consists of one such part. Null for a customer's own file. */
  sku: string | null;
  /** Null for the file's. */
  colour: string | null;
}>;

function slice(
  series: Series,
  part: string,
  count: number,
  colours: Pick<Slice, 'filament' | 'top'>,
): Design {
  const grams = 8 + 4 * count;
  const layout = { name: part, shape: [[0, 0, 0, 20, 20, 10]] as const, count, grams, minutes: 20 };
  const { name, content } = writeSlicedFile({ series, part: layout, ...colours });
  return {
    series,
    part,
    name,
    content,
    partsPerPlate: count,
    plateMg: grams * 1000,
    sha1: createHash('sha1').update(content).digest('hex'),
    filaments: colours.top ? [colours.filament, colours.top] : [colours.filament],
  };
}

/** The parts that only this series can print. */
function articlesOf(series: Series, row: number): Article[] {
  const plain = series.filaments.map((filament) => ({ filament }));
  const all = [...plain, series.slots > 1 ? { filament: BLACK_PLA, top: WHITE_PLA } : cycle(plain, 0)];
  return all.map((colours, n) => {
    const design = slice(series, `part${row}${n}`, 2 + (n % 3), colours);
    const { part, filaments } = design;
    return { part, designs: [design], filaments, sku: n === 1 ? null : part, colour: null };
  });
}

const CLIP_PLATES = SERIES.filter(({ filaments }) =>
  filaments.some(({ material }) => material === 'PLA'),
).map((series, n) => slice(series, 'clip', 2 + (n % 5), { filament: BLACK_PLA }));

/** One product in two colours. Its part has plates of two to six for nine printer models, all sliced in black. */
export const CLIPS: readonly Article[] = [BLACK_PLA, WHITE_PLA].map((filament) => ({
  part: 'clip',
  designs: CLIP_PLATES,
  filaments: [filament],
  sku: 'CLIP',
  colour: filament.colour,
}));

export const ARTICLES: readonly Article[] = [...SERIES.flatMap(articlesOf), ...CLIPS];
export const DESIGNS: readonly Design[] = distinct(ARTICLES.flatMap(({ designs }) => designs));

export const largestPlateOf = ({ designs }: Article) =>
  Math.max(...designs.map((design) => design.partsPerPlate));
