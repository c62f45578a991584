/** `printers`. A printer can be given by name or id. */
import { text } from 'node:stream/consumers';
import { Argument, type Command, Option } from 'commander';
import type { z } from 'zod';
import { Print, Printer } from '#shared/contract/v2.ts';
import { getPrinterState } from '#shared/domain/printers/state.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { UsageError } from '../../platform/flags.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import type { CliContext } from '../context.ts';
import { actionsOn, addCommand, PRINTER } from '../declare.ts';
import { openUpload } from '../files.ts';
import { formatList, NONE } from '../format.ts';
import {
  argument,
  choiceOption,
  countOption,
  millimetresOption,
  ON_OFF,
  parsedOption,
  withChoices,
} from '../options.ts';
import { addConnectionCommands } from './connections.ts';

const STATES = ['idle', 'ready', 'printing', NEEDS_CLEARING, 'maintenance', 'retired'];

export function addPrinterCommands(program: Command, context: CliContext): void {
  const { reader, writer, print, printSuccess } = context;
  const printers = program.command('printers').description('List, add, connect and control printers.');

  addCommand(printers, 'list', {
    description: 'List printers and what they are doing.',
    params: { state: choiceOption('--state <state>', 'show only printers in this state', STATES) },
    run: async ({ state }) => {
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
        formatList('printers', rows, {
          ID: 'id',
          NAME: 'name',
          MODEL: ({ maker, model }) => `${maker} ${model}`,
          STATE: (printer) =>
            printer.fault ? 'On hold' : ENGLISH.t(`components.states.${getPrinterState(printer)}`),
          JOB: ({ id }) => jobs.get(id),
          SPOOLS: ({ loaded }) => loaded.map((spool) => spool ?? NONE).join(', ') || NONE,
        }),
      );
    },
  });

  addCommand(printers, 'add', {
    sends: 'printer.create',
    description: 'Add a printer.',
    params: {
      maker: ['--maker <name>', 'manufacturer'],
      model: ['--model <name>', 'model'],
      name: ['--name <name>', 'name to show (default: the ID)'],
      id: ['--id <id>', 'permanent ID (default: generated)'],
      slots: 'number of spools it holds (default: 1)',
      nozzle: millimetresOption('--nozzle <mm>', 'nozzle diameter'),
      group: ['--group <name>', 'group, such as a room'],
    },
    run: async ({ nozzle, ...fields }) => {
      const nozzlesUm = nozzle === undefined ? [] : [nozzle];
      const { id, entity } = await writer().execute(
        { type: 'printer.create', ...fields, nozzlesUm },
        Printer,
      );
      printSuccess(`Added printer ${entity.name}.`, { id });
    },
  });

  const action = actionsOn(printers, context, PRINTER);
  action('printer.edit', {
    name: 'rename',
    description: 'Rename a printer. Its ID stays the same.',
    params: { name: argument('<name>') },
    message: (before, after) => `Renamed ${before.name} to ${after.name}.`,
  });
  action('printer.clear', {
    params: {
      after: ['--after <print>', 'refuse if another print has followed this one'],
      resume: 'also end the hold after repeated failures',
    },
    input: ({ after, resume }, { autoDispatch, connection }) => {
      const lastPrint = autoDispatch ? connection?.lastPrint : undefined;
      return { after: after ?? lastPrint, resume };
    },
    message: ({ name }) => `The plate on ${name} is clear.`,
  }).alias('clear-plate');
  action('printer.setFilament', {
    name: 'filament',
    description: 'Say what a slot holds, without a spool record. Leave out both to take that back.',
    params: { material: argument('[material]'), colour: argument('[colour]'), slot: 'slot (default: 1)' },
    input: ({ slot, material, colour }) => ({
      slot,
      filament: material ? { material, colour: colour ?? '' } : null,
    }),
    message: ({ name }) => `Recorded the filament in ${name}.`,
  });
  action('printer.release', {
    description: 'Release a printer that is on hold after a heater or firmware fault.',
    message: ({ name, fault }) => (fault ? `Released ${name}.` : `No fault holds ${name}.`),
  });
  action('printer.maintain', {
    name: 'maintenance',
    params: { on: withChoices(new Argument('<mode>', 'maintenance mode'), ON_OFF) },
    message: ({ name }, _, { on }) => `Maintenance mode is ${on ? 'on' : 'off'} for ${name}.`,
  });
  action('printer.edit', {
    name: 'self-clearing',
    description: 'Let a print that ejects its part confirm the plate.',
    params: {
      selfClearing: withChoices(new Argument('<mode>', 'whether it clears its own plate'), ON_OFF),
      height: countOption('--max-height <mm>', 'tallest part that it can eject, or 0 for any', 0),
      maxCycles: 'prints in a row without a person',
      stack: countOption('--stack <count>', 'spare plates that its changer holds, or 0 for no changer', 0),
      pusherWidthMm: 'width of the head or scraper that pushes parts off, in mm',
      clears: parsedOption(
        '--clears <area>',
        'what a macro or plate changer clears: plate, or X and Y ranges in mm, as in 20-200,0-180',
        parseClearedArea,
      ),
      gcode: parsedOption(
        '--gcode <path>',
        'file with the G-code to add to each print (admins only)',
        (path): string | false => path,
      ),
      // Sets `gcode` to false.
      noGcode: new Option('--no-gcode', 'remove that G-code'),
    },
    input: async ({ selfClearing, height, maxCycles, stack, gcode, pusherWidthMm, clears }) => ({
      pusherWidthMm,
      ...clears,
      selfClearing,
      maxEjectHeightMm: height === 0 ? null : height,
      maxCycles,
      stackSize: stack === 0 ? null : stack,
      ...(gcode !== undefined && { ejectSnippet: gcode === false ? '' : await readSnippet(gcode) }),
    }),
    message: (_, printer) => describeClearing(printer),
  });
  action('printer.refill', {
    description: 'Record that its stack of plates was refilled, and reset its count of prints in a row.',
    params: { plates: 'spare plates now (default: a full stack)' },
    message: (_, printer) => describeClearing(printer),
  });

  addConnectionCommands(printers, context);
}

function parseClearedArea(text: string) {
  if (text === 'plate') return { clears: 'plate' } as const;
  const edges = /^(\d+)-(\d+),(\d+)-(\d+)$/.exec(text)?.slice(1).map(Number);
  if (edges === undefined)
    throw new UsageError(`--clears must be plate, or ranges such as 20-200,0-180, not "${text}".`);
  const [clearsFromXMm, clearsToXMm, clearsFromYMm, clearsToYMm] = edges;
  return { clears: 'area', clearsFromXMm, clearsToXMm, clearsFromYMm, clearsToYMm } as const;
}

async function readSnippet(path: string): Promise<string> {
  const { chunks, close } = await openUpload(path);
  return text(chunks).finally(close);
}

function describeClearing({
  name,
  selfClearing,
  cycles,
  maxCycles,
  stackSize,
  platesLeft,
  ejectSnippetWarning,
}: z.output<typeof Printer>): string {
  if (!selfClearing) return `${name} does not clear its own plate.`;
  const stack = stackSize === null ? '' : `, ${platesLeft} of ${stackSize} spare plates`;
  const warning = ejectSnippetWarning === null ? '' : `\nWarning: ${ejectSnippetWarning}`;
  return `${name} clears its own plate: ${cycles} of ${maxCycles} prints in a row${stack}.${warning}`;
}
