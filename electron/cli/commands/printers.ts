/** `printers`. A printer can be given by name or id. */
import { Argument, type Command, Option } from 'commander';
import { Print, Printer } from '#shared/contract/v2.ts';
import { getPrinterState } from '#shared/domain/printers/state.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { type CliContext, keyOption } from '../context.ts';
import { formatList, NONE } from '../format.ts';
import { aliasOf, countOption, millimetresOption } from '../options.ts';
import { addConnectionCommands } from './connections.ts';
import { addEjectionCommands } from './ejection.ts';

const STATES = ['idle', 'ready', 'printing', 'plate', 'maintenance', 'retired'];

type AddOptions = Readonly<{
  maker: string;
  model: string;
  name?: string;
  id?: string;
  slots?: number;
  nozzle?: number;
  group?: string;
}>;

export function addPrinterCommands(program: Command, context: CliContext): void {
  const { reader, writer, print, printSuccess } = context;
  const printers = program.command('printers').description('List, add, connect and control printers.');

  printers
    .command('list')
    .description('List printers and what they are doing.')
    .addOption(new Option('--state <state>', 'show only printers in this state').choices(STATES))
    .action(async ({ state }: { state?: string }) => {
      const shop = reader();
      const rows = await shop.list('printers', Printer, { state, retired: state === 'retired' });
      const jobs = new Map<string, string>();
      for (const printer of rows)
        if (printer.print !== null)
          jobs.set(printer.id, (await shop.get('prints', Print, printer.print)).job ?? '');
      const json = rows.map((printer) => {
        const shown = getPrinterState(printer);
        // `company` is the name that `/api/v1` uses, and scripts read.
        return {
          ...printer,
          state: shown === 'free' ? 'ready' : shown,
          job: jobs.get(printer.id) ?? null,
          company: printer.maker,
        };
      });
      print(
        json,
        formatList('printers', rows, [
          { title: 'ID', cell: ({ id }) => id },
          { title: 'NAME', cell: ({ name }) => name },
          { title: 'MODEL', cell: ({ maker, model }) => `${maker} ${model}` },
          {
            title: 'STATE',
            cell: (printer) =>
              printer.fault ? 'On hold' : ENGLISH.t(`components.states.${getPrinterState(printer)}`),
          },
          { title: 'JOB', cell: ({ id }) => jobs.get(id) ?? NONE },
          { title: 'SPOOLS', cell: ({ loaded }) => loaded.map((spool) => spool ?? NONE).join(', ') || NONE },
        ]),
      );
    });

  printers
    .command('add')
    .description('Add a printer.')
    .requiredOption('--maker <name>', 'manufacturer')
    .addOption(aliasOf('maker', '--company <name>'))
    .requiredOption('--model <name>', 'model')
    .option('--name <name>', 'name to show (default: the ID)')
    .option('--id <id>', 'permanent ID (default: generated)')
    .addOption(countOption('--slots <count>', 'number of spools it holds (default: 1)'))
    .addOption(millimetresOption('--nozzle <mm>', 'nozzle diameter'))
    .option('--group <name>', 'group, such as a room')
    .addOption(keyOption())
    .action(async ({ nozzle, ...fields }: AddOptions) => {
      const nozzlesUm = nozzle === undefined ? [] : [nozzle];
      const { id, entity } = await writer().execute(
        { type: 'printer.create', ...fields, nozzlesUm },
        Printer,
      );
      printSuccess(`Added printer ${entity.name}.`, { id });
    });

  printers
    .command('rename <printer> <name>')
    .description('Rename a printer. Its ID stays the same.')
    .addOption(keyOption())
    .action(async (printer: string, name: string) => {
      const shop = writer();
      const { id, name: oldName } = await shop.findPrinter(printer);
      const { entity } = await shop.execute({ type: 'printer.edit', id, name }, Printer);
      printSuccess(`Renamed ${oldName} to ${entity.name}.`, { id });
    });

  printers
    .command('clear <printer>')
    .alias('clear-plate')
    .description('Mark the build plate as clear.')
    .option('--after <print>', 'refuse if another print has followed this one')
    .option('--resume', 'also end the hold after repeated failures')
    .addOption(keyOption())
    .action(async (printer: string, { after, resume }: { after?: string; resume?: true }) => {
      const shop = writer();
      const { id, name, autoDispatch, connection } = await shop.findPrinter(printer);
      const lastPrint = autoDispatch ? connection?.lastPrint : undefined;
      await shop.execute({ type: 'printer.clear', id, after: after ?? lastPrint, resume }, Printer);
      printSuccess(`The plate on ${name} is clear.`, { id });
    });

  printers
    .command('release <printer>')
    .description('Release a printer that is on hold after a heater or firmware fault.')
    .addOption(keyOption())
    .action(async (printer: string) => {
      const shop = writer();
      const { id, name, fault } = await shop.findPrinter(printer);
      await shop.execute({ type: 'printer.release', id }, Printer);
      printSuccess(fault ? `Released ${name}.` : `No fault holds ${name}.`, { id });
    });

  printers
    .command('maintenance <printer>')
    .addArgument(new Argument('<mode>', 'maintenance mode').choices(['on', 'off']))
    .description('Turn maintenance mode on or off.')
    .addOption(keyOption())
    .action(async (printer: string, mode: string) => {
      const shop = writer();
      const { id, name } = await shop.findPrinter(printer);
      await shop.execute({ type: 'printer.maintain', id, on: mode === 'on' }, Printer);
      printSuccess(`Maintenance mode is ${mode} for ${name}.`, { id });
    });

  addEjectionCommands(printers, context);
  addConnectionCommands(printers, context);
}
