/** `jobs add`, from a sliced file, from the library or without a file. */
import type { Command } from 'commander';
import { Job } from '#shared/contract/v2.ts';
import { UsageError } from '../../platform/flags.ts';
import { type CliContext, keyOption } from '../context.ts';
import { CliError } from '../errors.ts';
import { formatMaterials } from '../format.ts';
import {
  aliasOf,
  countOption,
  dueOption,
  gramsListOption,
  parseDue,
  PRIORITIES,
  priorityOption,
  splitList,
} from '../options.ts';
import { uploadFile } from './library.ts';

type Options = Readonly<{
  library?: string;
  alternate?: string[];
  name?: string;
  plate?: number;
  copies?: number;
  parts?: number;
  partsPerPlate?: number;
  material?: string;
  /** Milligrams per material. */
  grams?: number[];
  colour?: string;
  anyColour?: true;
  spool?: string;
  printer?: string;
  priority?: keyof typeof PRIORITIES;
  due?: string;
  customer?: string;
  note?: string;
  id?: string;
}>;

const EXAMPLES = `
Examples:
  printraft jobs add clips.gcode.3mf --plate 2 --parts 50
  printraft jobs add --name Sign --material PLA,PETG --grams 80,20`;

export function addJobCreation(jobs: Command, context: CliContext): void {
  jobs
    .command('add')
    .description('Upload a sliced file and queue it. Options override what the file says.')
    .argument('[file]', 'a .gcode, .bgcode, .gcode.3mf or .ufp file')
    .option('--library <file>', 'use a file from the library, by name or ID')
    .option('--alternate <files...>', 'the same part sliced for other printer models')
    .option('--name <name>', 'name of the job; required without a file')
    .addOption(aliasOf('name', '--file <name>'))
    .addOption(countOption('--plate <number>', 'plate in the file, counted from 1 (default: the first)'))
    .addOption(countOption('--copies <count>', 'number of plates to print (default: 1)'))
    .addOption(countOption('--parts <count>', 'number of good parts needed').conflicts('copies'))
    .addOption(countOption('--parts-per-plate <count>', 'number of parts on one plate'))
    .option('--material <name>', 'material, such as PLA')
    .addOption(gramsListOption('--grams <grams>', 'filament for one plate'))
    .addOption(aliasOf('grams', gramsListOption('--weight <grams>', '')))
    .option('--colour <name>', 'require this colour')
    .addOption(aliasOf('colour', '--color <name>'))
    .option('--any-colour', "accept another colour than the file's")
    .option('--spool <id>', 'require this spool')
    .addOption(aliasOf('spool', '--filament <id>'))
    .option('--printer <printer>', 'require this printer')
    .addOption(priorityOption())
    .addOption(dueOption())
    .option('--customer <name>', 'customer')
    .option('--note <text>', 'note')
    .option('--id <id>', 'permanent ID (default: generated)')
    .addOption(keyOption())
    .addHelpText('after', EXAMPLES)
    .action((path: string | undefined, options: Options) => addJob(context, path, options));
}

async function addJob(context: CliContext, path: string | undefined, options: Options): Promise<void> {
  const { id, name, library, plate, copies, parts, partsPerPlate, priority, due, customer, note } = options;
  if (path !== undefined && library !== undefined)
    throw new UsageError('Specify a file or --library, not both.');
  if ((path ?? library) === undefined && (name === undefined || options.grams === undefined))
    throw new UsageError('Specify a sliced file, or --name, --material and --grams. See --help.');

  // Check as much as possible before a long upload.
  const materials = toMaterials(options);
  const shop = context.writer();
  const dueAt = due === undefined ? undefined : parseDue(due, await shop.timeZone());
  const printer = options.printer && (await shop.findPrinter(options.printer)).id;

  const stored = library === undefined ? undefined : await shop.findFile(library);
  const file = path === undefined ? stored : await uploadFile(context, path);
  const alternateFiles = [];
  for (const alternate of options.alternate ?? [])
    alternateFiles.push({ fileId: (await uploadFile(context, alternate)).id });

  const source = { file: name, fileId: file?.id, plateIndex: plate, alternateFiles };
  const order = {
    copies,
    parts,
    partsPerPlate,
    anyColour: options.anyColour,
    dueAt,
    customer,
    note,
    priority: priority && PRIORITIES[priority],
  };
  const { entity: job } = await shop
    .execute({ type: 'job.create', id, printer, ...source, ...materials, ...order }, Job)
    .catch(suggestMissingOptions);

  const others = file?.plates.map(({ index }) => index).filter((index) => index !== job.plateIndex) ?? [];
  if (plate === undefined && others.length > 0)
    context.warn(`Only the first plate was queued. Use --plate for the others: ${others.join(', ')}.`);
  const summary =
    file === undefined ? '' : `: ${job.copies} × ${job.file}, ${formatMaterials(job.materials)} per plate`;
  context.printSuccess(`Queued job ${job.id}${summary}.`, { id: job.id, job });
}

/** Several weights make a list of materials. The other options then need one item for each, which may be empty. */
function toMaterials({ grams = [], material, colour, spool }: Options) {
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

function suggestMissingOptions(cause: unknown): never {
  if (!(cause instanceof CliError) || cause.problem?.code !== 'fileIncomplete') throw cause;
  const { problem } = cause;
  const flags = [problem.params?.['missing']]
    .flat()
    .map((field) => (field === 'material' ? '--material' : '--grams'));
  throw new CliError('refused', `${cause.message} Use ${flags.join(' and ')}.`, { cause, problem });
}
