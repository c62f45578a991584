/**
 * Filament that a printer flushes by itself at each change, and that its slicer leaves out of the file's totals. With a
 * change in every layer, it can outweigh the print.
 *
 * - Creality: `flush_volumes_matrix` times `flush_multiplier` at each `T`, unless the file flushes with its own moves.
 * - FlashForge AD5X: a fixed length at each `T`. No source shows that it uses the matrix.
 * - Elegoo: the length in `M6211 T<tool> L<mm>`, which only recent slicers count.
 *
 * What a changer flushes before the first layer is not counted, nor is a minimum that the firmware applies.
 */
import { MAX_TOOLS } from '#shared/domain/files/schema.ts';
import { crossSection, FALLBACK_DENSITY } from '#shared/domain/files/weight.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { positive } from './fields.ts';
import { type Flushing, isUsed, type RawFilament, type RawPrint } from './raw.ts';

/** The printers that take Creality's CFS. */
const USES_MATRIX = /^(?:Creality (?:K[12]|Hi\b|Ender-3 V4)|SPARKX)/i;
/** The two purges of a change, `FristESpace` (sic) and `SecondESpace` in the settings of the AD5X's stock firmware. */
const IFS_MM = 100 + 30;
/** Slicers accept up to 900 mm³ and a multiplier of 3. */
const MAX_MATRIX_MM3 = 2700;
/** The limit of `M6211` in Elegoo's firmware. */
export const MAX_M6211_MM = 1000;

/** Undefined if the printer flushes only with the G-code's own moves. */
export function flushingOf(setting: (key: string) => string | undefined): Flushing | undefined {
  if (setting('change_filament_gcode')?.includes('M6211') && setting('use_relative_e_distances') !== '0')
    return 'M6211';
  if (/^Flashforge AD5X/i.test(setting('printer_model') ?? ''))
    return new Array<number[]>(MAX_TOOLS).fill(new Array<number>(MAX_TOOLS).fill(IFS_MM * crossSection()));
  // With this method, Creality Print writes the flushing as moves, and counts them.
  if (!USES_MATRIX.test(setting('printer_model') ?? '') || setting('multicolor_method') === '1')
    return undefined;
  const factor = Number.parseFloat(setting('flush_multiplier') ?? '1');
  const volumes = (setting('flush_volumes_matrix') ?? '')
    .split(',', MAX_TOOLS ** 2 + 1)
    .map((mm3) => Math.min(positive(mm3, factor) ?? 0, MAX_MATRIX_MM3));
  const size = Math.sqrt(volumes.length);
  if (!Number.isInteger(size)) return undefined;
  return Array.from({ length: size }, (_, from) => volumes.slice(from * size, (from + 1) * size));
}

/** The characters kept of an unfinished line: enough for any command that is read here. */
const CARRIED_CHARACTERS = 128;

/** Each piece holds whole lines, and begins and ends with a line break. */
async function* wholeLines(program: AsyncIterable<Buffer>): AsyncGenerator<string> {
  let rest = '\n';
  for await (const chunk of program) {
    const text = rest + chunk.toString('latin1');
    const end = text.lastIndexOf('\n');
    yield text.slice(0, end + 1);
    rest = text.slice(end, end + CARRIED_CHARACTERS);
  }
}

const TOOL_CHANGE = /\nT(\d{1,2})(?=[\s;])/g;

/** The flushed volume in mm³, by tool. Each change counts for the new tool, as in Creality Print's preview. */
async function flushedByMatrix(lines: AsyncIterable<string>, matrix: number[][]): Promise<number[]> {
  const totals = new Array<number>(MAX_TOOLS).fill(0);
  let previous = -1;
  for await (const text of lines) {
    for (const match of text.matchAll(TOOL_CHANGE)) {
      const tool = Number(match[1]);
      if (tool !== previous) totals[tool] = (totals[tool] ?? 0) + (matrix[previous]?.[tool] ?? 0);
      previous = tool;
    }
  }
  return totals;
}

const M6211 = /\nM6211(?=[^;\n]{0,80} T(\d{1,2})\b)[^;\n]{0,80} L([\d.]{1,12})/g;
const EXTRUSION = /\nG[0-3] [^;\nE]{0,80}E(-?\d{0,6}\.?\d{1,8})/g;

/**
 * The flushed volume in mm³ by tool, or empty if `statedMm` already includes it. That depends on the slicer's version,
 * so the moves are added up to find out.
 */
async function flushedByCommands(lines: AsyncIterable<string>, statedMm: number): Promise<number[]> {
  const totals = new Array<number>(MAX_TOOLS).fill(0);
  let flushedMm = 0;
  let movedMm = 0;
  for await (const text of lines) {
    for (const [, mm] of text.matchAll(EXTRUSION)) movedMm += Number(mm);
    for (const match of text.matchAll(M6211)) {
      const tool = Number(match[1]);
      const mm = Math.min(positive(match[2]) ?? 0, MAX_M6211_MM);
      totals[tool] = (totals[tool] ?? 0) + mm * crossSection();
      flushedMm += mm;
    }
  }
  return statedMm - movedMm > flushedMm / 2 ? [] : totals;
}

function addFlush(filament: RawFilament, mm3 = 0): RawFilament {
  const { grams, lengthMm, volumeMm3, diameterMm, density = FALLBACK_DENSITY } = filament;
  if (mm3 === 0 || lengthMm === undefined) return filament;
  const flushGrams = (mm3 * density) / 1000;
  return {
    ...filament,
    flushGrams,
    grams: grams && grams + flushGrams,
    lengthMm: lengthMm + mm3 / crossSection(diameterMm),
    volumeMm3: volumeMm3 && volumeMm3 + mm3,
  };
}

/**
 * The filaments, with the flushing that their amounts lack.
 * @param open streams the whole program. It is called only if there can be something to add.
 */
export async function withFlushing(
  { filaments, flushing }: Pick<RawPrint, 'filaments' | 'flushing'>,
  open: () => AsyncIterable<Buffer>,
): Promise<RawFilament[]> {
  if (flushing === undefined || filaments.filter(isUsed).length < 2) return filaments;
  const lines = wholeLines(open());
  const statedMm = sumBy(filaments, ({ lengthMm = 0 }) => lengthMm);
  const mm3 = await (flushing === 'M6211'
    ? flushedByCommands(lines, statedMm)
    : flushedByMatrix(lines, flushing));
  return filaments.map((filament) => addFlush(filament, mm3[filament.tool]));
}
