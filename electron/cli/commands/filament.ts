/** `filaments` (products) and `spools`. Weight options are parsed to milligrams. */
import type { Command } from 'commander';
import { z } from 'zod';
import { productName } from '#shared/contract/refusal-messages.ts';
import { Filament, Printer, Spool } from '#shared/contract/v2.ts';
import { printerNames } from '#shared/domain/printers/names.ts';
import { getSpoolState, SPOOL_STATES } from '#shared/domain/spools/warning.ts';
import { UsageError } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { actionsOn, addCommand, byId, type Values } from '../declare.ts';
import { formatGrams, NONE } from '../format.ts';
import { argument, choiceOption, flagOption, gramsOption, textOption } from '../options.ts';
import { slotLabel } from '#shared/domain/machines/slot-states.ts';

const Stock = z.object({ filament: z.string(), remainingMg: z.int(), freeMg: z.int(), missingMg: z.int() });

const ANYWAY = 'save a weight that looks like a slip';

const PRODUCT_PARAMS = {
  material: textOption('--material <name>', 'material, such as PLA or PETG'),
  colour: textOption('--colour <name>', 'colour name'),
  maker: textOption('--maker <name>', 'manufacturer'),
  hex: textOption('--hex <#rrggbb>', 'colour of the swatch'),
  emptyReelMg: ['--empty <grams>', 'weight of the empty spool'],
  id: ['--id <id>', 'permanent ID (default: generated)'],
  anyway: ANYWAY,
} as const;

const SPOOL_PARAMS = {
  ...PRODUCT_PARAMS,
  filament: textOption('--filament <id>', 'an existing filament').conflicts([
    'material',
    'colour',
    'maker',
    'hex',
  ]),
  total: gramsOption('--total <grams>', 'net weight when full (default: that of --filament)'),
  remaining: gramsOption('--remaining <grams>', 'remaining weight (default: full)'),
  count: 'number of spools (default: 1)',
  location: ['--location <name>', 'storage location'],
} as const;
type SpoolValues = Values<'spool.create', typeof SPOOL_PARAMS>;

function toProduct({ material, colour, maker, hex }: Values<'filament.create', typeof PRODUCT_PARAMS>) {
  if (material === undefined || colour === undefined)
    throw new UsageError('Specify --material and --colour. See --help.');
  return { material, colour, maker, hex };
}

export function addFilamentCommands(program: Command, context: CliContext): void {
  const { reader, writer, printList, printSuccess } = context;
  const filaments = program.command('filaments').description('List and add filament products.');

  addCommand(filaments, 'list', {
    description: 'List filament products and their stock.',
    params: {
      material: textOption('--material <name>', 'show only this material'),
      reorder: flagOption('--reorder', 'show only filament that needs reordering'),
    },
    run: async (filter) => {
      const shop = reader();
      const stock = await shop.list('stock', Stock, { ...filter, retired: false });
      const products = await shop.table('filaments', Filament);
      const rows = stock.flatMap(({ filament, ...amounts }) => {
        const product = products.get(filament);
        return product === undefined ? [] : [{ ...product, ...amounts }];
      });
      printList('filaments', rows, {
        ID: 'id',
        FILAMENT: productName,
        SPOOLS: 'spools',
        REMAINING: 'remainingMg',
        FREE: 'freeMg',
        'TO ORDER': { right: ({ missingMg }) => (missingMg > 0 ? formatGrams(missingMg) : NONE) },
      });
    },
  });

  addCommand(filaments, 'add', {
    sends: 'filament.create',
    description: 'Add a filament product.',
    params: {
      ...PRODUCT_PARAMS,
      netMg: gramsOption('--net <grams>', 'filament on a full spool'),
    },
    run: async (values) => {
      const { id, entity } = await writer().execute(
        { type: 'filament.create', ...values, ...toProduct(values) },
        Filament,
      );
      printSuccess(`Added filament ${id}: ${productName(entity)}.`, { id });
    },
  });
}

export function addSpoolCommands(program: Command, context: CliContext): void {
  const { reader, writer, printList, printSuccess } = context;
  const spools = program.command('spools').description('List, add, move and weigh spools.');

  addCommand(spools, 'list', {
    description: 'List spools.',
    params: {
      state: choiceOption('--state <state>', 'show only spools in this state', SPOOL_STATES),
      filament: textOption('--filament <id>', 'show only spools of this filament'),
      printer: textOption('--printer <printer>', 'show only spools loaded in this printer'),
    },
    run: async (filter) => {
      const shop = reader();
      const printer = filter.printer && (await shop.findPrinter(filter.printer)).id;
      const found = await shop.list('spools', Spool, {
        ...filter,
        printer,
        retired: filter.state === 'retired',
      });
      const products = await shop.table('filaments', Filament);
      const printers = await shop.table('printers', Printer);
      const printerName = printerNames(printers);
      const rows = found.map((spool) => {
        const { maker = '', material = '', colour = '' } = products.get(spool.filament) ?? {};
        return { ...spool, maker, material, colour, state: getSpoolState(spool) };
      });
      printList('spools', rows, {
        ID: 'id',
        FILAMENT: productName,
        REMAINING: {
          right: ({ remainingMg, weightDoubts }) =>
            `${weightDoubts.length > 0 ? 'about ' : ''}${formatGrams(remainingMg)}`,
        },
        RESERVED: 'reservedMg',
        STATE: 'state',
        LOCATION: (spool) =>
          spool.printer === null
            ? spool.location || NONE
            : `${printerName(spool.printer)}, slot ${slotLabel(printers.get(spool.printer), spool.slot ?? 1)}`,
      });
    },
  });

  addCommand(spools, 'add', {
    sends: 'spool.create',
    description: 'Add spools, either of --filament or of --material and --colour.',
    params: SPOOL_PARAMS,
    run: (values) => addSpools(context, values),
  });

  addCommand(spools, 'move', {
    sends: 'spool.move',
    description: 'Load a spool into a printer. Without --printer, unload it.',
    params: {
      id: argument('<id>'),
      printer: textOption('--printer <printer>', 'printer to load'),
      slot: ['--slot <number>', 'slot, counted from 1 (default: 1)'],
      location: textOption('--location <name>', 'storage location').conflicts('printer'),
    },
    run: async ({ id, ...to }) => {
      if (to.slot !== undefined && to.printer === undefined) throw new UsageError('--slot needs --printer.');
      const printer = to.printer === undefined ? undefined : await writer().findPrinter(to.printer);
      await writer().execute({ type: 'spool.move', id, ...to, printer: printer?.id }, Spool);
      const place = printer
        ? `${printer.name}, slot ${slotLabel(printer, to.slot ?? 1)}`
        : (to.location ?? 'storage');
      printSuccess(`Moved spool ${id} to ${place}.`, { id });
    },
  });

  const action = actionsOn(spools, context, byId(Spool));
  action('spool.weigh', {
    description: 'Record the weight of a spool.',
    params: {
      grossMg: 'what the scale shows, including the empty spool',
      remainingMg: 'weight of the filament alone',
      note: 'note for the spool’s history',
      anyway: ANYWAY,
    },
    input: (values) => {
      if ((values.grossMg === undefined) === (values.remainingMg === undefined))
        throw new UsageError('Specify either --gross or --remaining.');
      return values;
    },
    message: ({ id }, { remainingMg }) => `Spool ${id} has ${formatGrams(remainingMg)} left.`,
    json: ({ remainingMg }) => ({ remainingMg }),
  });
  action('spool.backdate', {
    description: 'Date the load of a spool back to an earlier print.',
    params: { since: ['--since <print>', 'ID of the first print that the spool fed'] },
    message: ({ id }, { remainingMg }) => `Spool ${id} has ${formatGrams(remainingMg)} left.`,
    json: ({ remainingMg }) => ({ remainingMg }),
  });
}

async function addSpools({ writer, printSuccess }: CliContext, values: SpoolValues): Promise<void> {
  const shop = writer();
  const filament = values.filament === undefined ? { product: toProduct(values) } : { id: values.filament };
  const totalMg =
    values.total ??
    (filament.id === undefined ? null : (await shop.get('filaments', Filament, filament.id)).netMg);
  if (totalMg === null) throw new UsageError('Specify the net weight of a full spool with --total.');
  const { count, location, remaining: remainingMg = totalMg, emptyReelMg, anyway } = values;
  const { id, ids = [id] } = await shop.execute(
    {
      type: 'spool.create',
      id: values.id,
      filament,
      totalMg,
      remainingMg,
      emptyReelMg,
      count,
      location,
      anyway,
    },
    Spool,
  );
  printSuccess(`Added ${ids.length === 1 ? 'spool' : 'spools'} ${ids.join(', ')}.`, { id, ids });
}
