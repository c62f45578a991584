/** `jobs add`, from a sliced file, for a part or without a file. */
import type { Command } from 'commander';
import { Job } from '#shared/contract/v2.ts';
import { UsageError } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { addCommand, type Values } from '../declare.ts';
import { withHint } from '../errors.ts';
import { formatMaterials } from '../format.ts';
import {
  argument,
  countOption,
  dueOption,
  gramsListOption,
  parseDue,
  priorityOption,
  splitList,
  textOption,
} from '../options.ts';
import { uploadFile } from './library.ts';

const PARAMS = {
  path: argument('[file]', 'a .gcode, .bgcode, .gcode.3mf or .ufp file'),
  library: textOption('--library <file>', 'use a file from the library, by name or ID'),
  part: ['--part <part>', 'make this part, by name or ID, on any printer that it has a plate for'],
  file: ['--name <name>', 'name of a job without a file'],
  plateIndex: ['--plate <number>', 'plate in the file, counted from 1 (default: the first)'],
  copies: 'number of plates to print (default: 1)',
  parts: countOption('--parts <count>', 'number of good parts needed').conflicts('copies'),
  partsPerPlate: 'number of parts on one plate, if the file does not say',
  material: textOption('--material <name>', 'material, such as PLA'),
  grams: gramsListOption('--grams <grams>', 'filament for one plate'),
  colour: textOption('--colour <name>', 'require this colour'),
  anyColour: "accept another colour than the file's",
  spool: textOption('--spool <id>', 'require this spool'),
  printer: textOption('--printer <printer>', 'require this printer'),
  priority: priorityOption(),
  due: dueOption(),
  customer: ['--customer <name>', 'customer'],
  note: 'note',
  id: ['--id <id>', 'permanent ID (default: generated)'],
} as const;
type JobValues = Values<'job.create', typeof PARAMS>;

const EXAMPLES = `
Examples:
  printraft jobs add clips.gcode.3mf --plate 2 --parts 50
  printraft jobs add --part "cable clip" --parts 200 --colour Black
  printraft jobs add --name Sign --material PLA,PETG --grams 80,20`;

export function addJobCreation(jobs: Command, context: CliContext): void {
  addCommand(jobs, 'add', {
    sends: 'job.create',
    description: 'Upload a sliced file and queue it. Options override what the file says.',
    params: PARAMS,
    run: (values) => addJob(context, values),
  }).addHelpText('after', EXAMPLES);
}

async function addJob(context: CliContext, values: JobValues): Promise<void> {
  const { path, library, due, grams, material, colour, spool, ...fields } = values;
  const sources = [path, library, fields.part].filter((source) => source !== undefined);
  if (sources.length > 1) throw new UsageError('Specify only one of a file, --library and --part.');
  if (sources.length === 0 && (fields.file === undefined || grams === undefined))
    throw new UsageError('Specify a sliced file, --part, or --name, --material and --grams. See --help.');

  // Check as much as possible before a long upload.
  const materials = toMaterials({ grams, material, colour, spool });
  const shop = context.writer();
  const dueAt = due === undefined ? undefined : parseDue(due, await shop.timeZone());
  const printer = fields.printer && (await shop.findPrinter(fields.printer)).id;

  const stored = library === undefined ? undefined : await shop.findFile(library);
  const file = path === undefined ? stored : await uploadFile(context, path);
  const part = fields.part && (await shop.findPart(fields.part)).id;

  const { entity: job } = await shop
    .execute({ type: 'job.create', ...fields, ...materials, printer, dueAt, part, fileId: file?.id }, Job)
    .catch(suggestMissingOptions);

  const others = file?.plates.map(({ index }) => index).filter((index) => index !== job.plateIndex) ?? [];
  if (fields.plateIndex === undefined && others.length > 0)
    context.warn(`Only the first plate was queued. Use --plate for the others: ${others.join(', ')}.`);
  const summary =
    job.part === null ? '' : `: ${job.copies} × ${job.name}, ${formatMaterials(job.materials)} per plate`;
  context.printSuccess(`Queued job ${job.id}${summary}.`, { id: job.id, job });
}

/** Several weights make a list of materials. The other options then need one item for each, which may be empty. */
function toMaterials({ grams = [], material, colour, spool }: Partial<JobValues>) {
  const itemsOf = (flag: string, text: string | undefined) => {
    const items = text === undefined ? [] : splitList(text);
    if (text !== undefined && items.length !== Math.max(1, grams.length))
      throw new UsageError(`${flag} and --grams need one value per material, separated by commas.`);
    return items.map((item) => item || undefined);
  };
  const names = itemsOf('--material', material);
  if (grams.length <= 1) return { weightMg: grams[0], material, colour, spool };
  const colours = itemsOf('--colour', colour);
  const spools = itemsOf('--spool', spool);
  return {
    materials: grams.map((weightMg, n) => ({
      weightMg,
      material: names[n],
      colour: colours[n],
      spool: spools[n],
    })),
  };
}

const suggestMissingOptions = withHint('fileIncomplete', (params) => {
  const flags = [params?.['missing']]
    .flat()
    .map((field) => (field === 'material' ? '--material' : '--grams'));
  return `Use ${flags.join(' and ')}.`;
});
