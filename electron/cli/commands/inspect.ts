/** `printraft inspect`: reads a sliced file or a model on this computer. */
import type { Command } from 'commander';
import { type FileMetadata, isModel, type Plate, type PlateFilament } from '#shared/domain/files/schema.ts';
import { AS_DRAWN } from '#shared/domain/parts/schema.ts';
import { modelWarnings } from '#shared/domain/slicing/models.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { SlicedFileError } from '../../files/slicer/errors.ts';
import type { CliContext } from '../context.ts';
import { CliError } from '../errors.ts';
import { rethrowAs } from '../files.ts';
import { type Columns, escapeText, formatTable, NONE } from '../format.ts';

const show = <T>(value: T | null, format: (value: T) => string = String) =>
  value === null ? NONE : format(value);

const FILAMENT_COLUMNS: Columns<PlateFilament> = {
  TOOL: ({ tool }) => `T${tool}`,
  MATERIAL: 'material',
  COLOUR: 'colourHex',
  WEIGHT: { right: ({ weightMg }) => show(weightMg, ENGLISH.grams) },
  LENGTH: { right: ({ lengthMm }) => show(lengthMm, (mm) => `${(mm / 1000).toFixed(2)} m`) },
};
const FLUSH_COLUMN: Columns<PlateFilament> = {
  'OF WHICH FLUSHED': { right: ({ flushMg = null }) => show(flushMg, ENGLISH.grams) },
};

const formatFacts = (facts: Record<string, string>) =>
  Object.entries(facts)
    .map(([label, value]) => `${label.padEnd(11)}${escapeText(value)}\n`)
    .join('');

function formatPlate({
  index,
  estimateSeconds,
  objectCount,
  partCount,
  thumbnail,
  filaments,
}: Plate): string {
  const facts = formatFacts({
    Time: show(estimateSeconds, (seconds) => ENGLISH.duration(seconds * 1000)),
    Objects: show(objectCount),
    Parts: show(partCount ?? null),
    Thumbnail: thumbnail ? 'yes' : 'no',
    ...(filaments.length === 0 && { Filament: NONE }),
  });
  const columns = { ...FILAMENT_COLUMNS, ...(filaments.some(({ flushMg }) => flushMg) && FLUSH_COLUMN) };
  return `Plate ${index}\n${facts}${filaments.length > 0 ? formatTable(filaments, columns) : ''}`;
}

function formatModel({ format, mesh }: FileMetadata): string {
  const facts = formatFacts({
    Model: `${format.toUpperCase()}, not sliced`,
    ...(mesh && {
      Size: `${mesh.sizeMm.map((mm) => Number(mm.toPrecision(4))).join(' × ')} mm`,
      Triangles: String(mesh.triangles),
      Surface: mesh.isOpen ? 'has holes' : 'closed',
    }),
  });
  const warnings = (mesh ? modelWarnings(mesh, AS_DRAWN, []) : []).filter((warning) => warning !== 'open');
  return facts + warnings.map((warning) => `${ENGLISH.t(`slicing.warnings.${warning}`)}\n`).join('');
}

function formatMetadata({ slicer, slicerVersion, printerModel, nozzleUm, plates }: FileMetadata): string {
  const facts = formatFacts({
    Slicer: `${show(slicer)} ${slicerVersion ?? ''}`.trim(),
    Printer: show(printerModel),
    Nozzle: show(nozzleUm, (um) => `${um / 1000} mm`),
  });
  return [facts, ...plates.map(formatPlate)].join('\n');
}

export function addInspectCommand(program: Command, { print }: CliContext): void {
  program
    .command('inspect')
    .description(
      'Show the print time and filaments of a sliced file, or the size of a model. Needs no workstation.',
    )
    .argument('<file>', 'a .gcode, .bgcode, .gcode.3mf or .ufp file, or an .stl, .3mf, .obj or .step model')
    .action(async (path: string) => {
      // Loaded on demand so that the decoders do not slow down other commands.
      const { readSlicedFile } = await import('../../files/slicer/sliced-file.ts');
      const { scanPlate } = await import('../../files/usage/read.ts');
      const explain = (cause: unknown) => {
        if (cause instanceof SlicedFileError)
          throw new CliError('refused', `${path}: ${cause.message}`, { cause });
        return rethrowAs('usage', `Cannot read ${path}`)(cause);
      };
      const { metadata: summary } = await readSlicedFile(path).catch(explain);
      if (isModel(summary)) {
        const { readModel } = await import('../../files/models/read.ts');
        const { mesh } = await readModel({ path, format: summary.format }).catch(explain);
        return print({ ...summary, mesh }, formatModel({ ...summary, mesh }));
      }
      const metadata: FileMetadata = { ...summary, plates: [] };
      for (const plate of summary.plates)
        metadata.plates.push((await scanPlate({ path, format: summary.format, plate })).plate);
      print(metadata, formatMetadata(metadata));
    });
}
