/**
 * Filament that a printer flushes by itself at each change, and that its slicer leaves out of the file's totals.
 * With a change in every layer, it can outweigh the print. See docs/development/slicer-files.md.
 */
import { MAX_TOOLS } from '../../../shared/domain/files/metadata.ts';
import { crossSection, FALLBACK_DENSITY } from '../../../shared/domain/files/weight.ts';
import { positive } from './fields.ts';
import { isUsed, type RawFilament, type RawPrint } from './raw.ts';

/** The printers that take Creality's CFS or FlashForge's IFS. */
const FLUSHES_BY_ITSELF = /^(?:Creality (?:K[12]|Hi\b|Ender-3 V4)|SPARKX|Flashforge AD5X)/i;
/** Slicers accept up to 900 mm³ and a multiplier of 3. */
const MAX_FLUSH_MM3 = 2700;

/**
 * The volume in mm³ that the firmware flushes, by the old tool and then the new one: `flush_volumes_matrix` times
 * `flush_multiplier`, as in Creality Print's preview. Undefined if the printer flushes only what the G-code says.
 */
export function flushVolumes(setting: (key: string) => string | undefined): number[][] | undefined {
  // With this method, Creality Print writes the flushing as moves, and counts them.
  if (!FLUSHES_BY_ITSELF.test(setting('printer_model') ?? '') || setting('multicolor_method') === '1')
    return undefined;
  const factor = Number.parseFloat(setting('flush_multiplier') ?? '1');
  const volumes = (setting('flush_volumes_matrix') ?? '')
    .split(',', MAX_TOOLS ** 2 + 1)
    .map((mm3) => Math.min(positive(mm3, factor) ?? 0, MAX_FLUSH_MM3));
  const size = Math.sqrt(volumes.length);
  if (!Number.isInteger(size)) return undefined;
  return Array.from({ length: size }, (_, from) => volumes.slice(from * size, (from + 1) * size));
}

const TOOL_CHANGE = /\nT(\d{1,2})(?=[\s;])/g;
/** Enough of an unfinished line to recognize a tool change. */
const CARRIED_CHARACTERS = 8;

async function* toolChanges(program: AsyncIterable<Buffer>): AsyncGenerator<number> {
  let rest = '\n';
  for await (const chunk of program) {
    const text = rest + chunk.toString('latin1');
    const end = text.lastIndexOf('\n');
    for (const [, tool] of text.slice(0, end + 1).matchAll(TOOL_CHANGE)) yield Number(tool);
    rest = text.slice(end, end + CARRIED_CHARACTERS);
  }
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
 * The filaments with the firmware's flushing added. Each change counts for the new tool.
 * @param open streams the whole program. It is called only if there can be something to add.
 */
export async function withFlushing(
  { filaments, flushMm3 }: Pick<RawPrint, 'filaments' | 'flushMm3'>,
  open: () => AsyncIterable<Buffer>,
): Promise<RawFilament[]> {
  if (flushMm3 === undefined || filaments.filter(isUsed).length < 2) return filaments;
  const totals = new Map<number, number>();
  let previous = -1;
  for await (const tool of toolChanges(open())) {
    if (tool !== previous) totals.set(tool, (totals.get(tool) ?? 0) + (flushMm3[previous]?.[tool] ?? 0));
    previous = tool;
  }
  return filaments.map((filament) => addFlush(filament, totals.get(filament.tool)));
}
