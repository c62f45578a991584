/** `filaments` (products) and `spools`. Weight options are parsed to milligrams. */
import { type Command, Option } from 'commander';
import { z } from 'zod';
import { productName } from '#shared/contract/refusal-messages.ts';
import { Filament, Printer, Spool } from '#shared/contract/v2.ts';
import { printerNames } from '#shared/domain/printers/names.ts';
import { getSpoolState, SPOOL_STATES } from '#shared/domain/spools/warning.ts';
import { UsageError } from '../../platform/flags.ts';
import { type CliContext, keyOption } from '../context.ts';
import { formatGrams, formatList, NONE } from '../format.ts';
import { aliasOf, countOption, gramsOption } from '../options.ts';

type ProductOptions = Readonly<{ material?: string; colour?: string; maker?: string; hex?: string }>;
type SpoolOptions = ProductOptions &
  Readonly<{
    id?: string;
    filament?: string;
    total?: number;
    remaining?: number;
    empty?: number;
    count?: number;
    location?: string;
  }>;

const Stock = z.object({ filament: z.string(), remainingMg: z.int(), freeMg: z.int(), missingMg: z.int() });

const withProductOptions = (command: Command) =>
  command
    .option('--material <name>', 'material, such as PLA or PETG')
    .addOption(aliasOf('material', '--type <name>'))
    .option('--colour <name>', 'colour name')
    .addOption(aliasOf('colour', '--color <name>'))
    .option('--maker <name>', 'manufacturer')
    .option('--hex <#rrggbb>', 'colour of the swatch')
    .addOption(gramsOption('--empty <grams>', 'weight of the empty spool'))
    .option('--id <id>', 'permanent ID (default: generated)');

function toProduct({ material, colour, maker, hex }: ProductOptions) {
  if (material === undefined || colour === undefined)
    throw new UsageError('Specify --material and --colour. See --help.');
  return { material, colour, maker, hex };
}

export function addFilamentCommands(program: Command, context: CliContext): void {
  const { reader, writer, print, printSuccess } = context;
  const filaments = program.command('filaments').description('List and add filament products.');

  filaments
    .command('list')
    .description('List filament products and their stock.')
    .option('--material <name>', 'show only this material')
    .option('--reorder', 'show only filament that needs reordering')
    .action(async (filter: { material?: string; reorder?: true }) => {
      const shop = reader();
      const stock = await shop.list('stock', Stock, { ...filter, retired: false });
      const products = await shop.table('filaments', Filament);
      const rows = stock.flatMap(({ filament, ...amounts }) => {
        const product = products.get(filament);
        return product === undefined ? [] : [{ ...product, ...amounts }];
      });
      print(
        rows,
        formatList('filaments', rows, [
          { title: 'ID', cell: ({ id }) => id },
          { title: 'FILAMENT', cell: productName },
          { title: 'SPOOLS', cell: ({ spools }) => String(spools), right: true },
          { title: 'REMAINING', cell: ({ remainingMg }) => formatGrams(remainingMg), right: true },
          { title: 'FREE', cell: ({ freeMg }) => formatGrams(freeMg), right: true },
          {
            title: 'TO ORDER',
            cell: ({ missingMg }) => (missingMg > 0 ? formatGrams(missingMg) : NONE),
            right: true,
          },
        ]),
      );
    });

  withProductOptions(filaments.command('add'))
    .description('Add a filament product.')
    .addOption(gramsOption('--net <grams>', 'filament on a full spool').conflicts(['total', 'remaining']))
    .addOption(gramsOption('--total <grams>', 'add a spool of this weight instead, like "spools add"'))
    .addOption(gramsOption('--remaining <grams>', 'with --total: remaining weight'))
    .addOption(keyOption())
    .action(async (options: SpoolOptions & Readonly<{ net?: number }>) => {
      if (options.total !== undefined || options.remaining !== undefined) return addSpools(context, options);
      const { id, entity } = await writer().execute(
        {
          type: 'filament.create',
          ...toProduct(options),
          id: options.id,
          netMg: options.net,
          emptyReelMg: options.empty,
        },
        Filament,
      );
      printSuccess(`Added filament ${id}: ${productName(entity)}.`, { id });
    });
}

export function addSpoolCommands(program: Command, context: CliContext): void {
  const { reader, writer, print, printSuccess } = context;
  const spools = program.command('spools').description('List, add, move and weigh spools.');

  spools
    .command('list')
    .description('List spools.')
    .addOption(new Option('--state <state>', 'show only spools in this state').choices(SPOOL_STATES))
    .option('--filament <id>', 'show only spools of this filament')
    .option('--printer <printer>', 'show only spools loaded in this printer')
    .action(async (filter: { state?: string; filament?: string; printer?: string }) => {
      const shop = reader();
      const printer = filter.printer && (await shop.findPrinter(filter.printer)).id;
      const found = await shop.list('spools', Spool, {
        ...filter,
        printer,
        retired: filter.state === 'retired',
      });
      const products = await shop.table('filaments', Filament);
      const printerName = printerNames(await shop.table('printers', Printer));
      const rows = found.map((spool) => {
        const { maker = '', material = '', colour = '' } = products.get(spool.filament) ?? {};
        return { ...spool, maker, material, colour, state: getSpoolState(spool) };
      });
      print(
        rows,
        formatList('spools', rows, [
          { title: 'ID', cell: ({ id }) => id },
          { title: 'FILAMENT', cell: productName },
          { title: 'REMAINING', cell: ({ remainingMg }) => formatGrams(remainingMg), right: true },
          { title: 'RESERVED', cell: ({ reservedMg }) => formatGrams(reservedMg), right: true },
          { title: 'STATE', cell: ({ state }) => state },
          {
            title: 'LOCATION',
            cell: (spool) =>
              spool.printer === null
                ? spool.location || NONE
                : `${printerName(spool.printer)}, slot ${spool.slot ?? 1}`,
          },
        ]),
      );
    });

  withProductOptions(spools.command('add'))
    .description('Add spools, either of --filament or of --material and --colour.')
    .addOption(
      new Option('--filament <id>', 'an existing filament').conflicts(['material', 'colour', 'maker', 'hex']),
    )
    .addOption(gramsOption('--total <grams>', 'net weight when full (default: that of --filament)'))
    .addOption(gramsOption('--remaining <grams>', 'remaining weight (default: full)'))
    .addOption(countOption('--count <count>', 'number of spools (default: 1)'))
    .option('--location <name>', 'storage location')
    .addOption(keyOption())
    .action((options: SpoolOptions) => addSpools(context, options));

  spools
    .command('move <id>')
    .description('Load a spool into a printer. Without --printer, unload it.')
    .option('--printer <printer>', 'printer to load')
    .addOption(countOption('--slot <number>', 'slot, counted from 1 (default: 1)'))
    .addOption(new Option('--location <name>', 'storage location').conflicts('printer'))
    .addOption(keyOption())
    .action(async (id: string, to: { printer?: string; slot?: number; location?: string }) => {
      if (to.slot !== undefined && to.printer === undefined) throw new UsageError('--slot needs --printer.');
      const shop = writer();
      const printer = to.printer === undefined ? undefined : await shop.findPrinter(to.printer);
      await shop.execute({ type: 'spool.move', id, ...to, printer: printer?.id }, Spool);
      const place = printer ? `${printer.name}, slot ${to.slot ?? 1}` : (to.location ?? 'storage');
      printSuccess(`Moved spool ${id} to ${place}.`, { id });
    });

  spools
    .command('weigh <id>')
    .description('Record the weight of a spool.')
    .addOption(gramsOption('--gross <grams>', 'what the scale shows, including the empty spool'))
    .addOption(gramsOption('--remaining <grams>', 'weight of the filament alone'))
    .option('--note <text>', 'note for the activity log')
    .addOption(keyOption())
    .action(
      async (
        id: string,
        { gross, remaining, note }: { gross?: number; remaining?: number; note?: string },
      ) => {
        if ((gross === undefined) === (remaining === undefined))
          throw new UsageError('Specify either --gross or --remaining.');
        const { entity } = await writer().execute(
          { type: 'spool.weigh', id, grossMg: gross, remainingMg: remaining, note },
          Spool,
        );
        const { remainingMg } = entity;
        printSuccess(`Spool ${id} has ${formatGrams(remainingMg)} left.`, { id, remainingMg });
      },
    );
}

async function addSpools({ writer, printSuccess }: CliContext, options: SpoolOptions): Promise<void> {
  const shop = writer();
  const filament =
    options.filament === undefined ? { product: toProduct(options) } : { id: options.filament };
  const totalMg =
    options.total ??
    (filament.id === undefined ? null : (await shop.get('filaments', Filament, filament.id)).netMg);
  if (totalMg === null) throw new UsageError('Specify the net weight of a full spool with --total.');
  const { count, location, remaining: remainingMg = totalMg, empty: emptyReelMg } = options;
  const { id, ids = [id] } = await shop.execute(
    { type: 'spool.create', id: options.id, filament, totalMg, remainingMg, emptyReelMg, count, location },
    Spool,
  );
  printSuccess(`Added ${ids.length === 1 ? 'spool' : 'spools'} ${ids.join(', ')}.`, { id, ids });
}
