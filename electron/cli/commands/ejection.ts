/** The commands under `printers` for those that clear their own plate. */
import { text } from 'node:stream/consumers';
import { Argument, type Command } from 'commander';
import type { z } from 'zod';
import { Printer } from '#shared/contract/v2.ts';
import { type CliContext, keyOption } from '../context.ts';
import { openUpload } from '../files.ts';
import { countOption } from '../options.ts';

type Options = Readonly<{ maxHeight?: number; maxCycles?: number; stack?: number; gcode?: string | false }>;

async function readSnippet(path: string): Promise<string> {
  const { chunks, close } = await openUpload(path);
  return text(chunks).finally(close);
}

function describe({
  name,
  selfClearing,
  cycles,
  maxCycles,
  stackSize,
  platesLeft,
}: z.output<typeof Printer>): string {
  if (!selfClearing) return `${name} does not clear its own plate.`;
  const stack = stackSize === null ? '' : `, ${platesLeft} of ${stackSize} spare plates`;
  return `${name} clears its own plate: ${cycles} of ${maxCycles} prints in a row${stack}.`;
}

export function addEjectionCommands(printers: Command, { writer, printSuccess }: CliContext): void {
  printers
    .command('self-clearing <printer>')
    .addArgument(new Argument('<mode>', 'whether it clears its own plate').choices(['on', 'off']))
    .description('Let a print that ejects its part confirm the plate.')
    .addOption(countOption('--max-height <mm>', 'tallest part that it can eject, or 0 for any', 0))
    .addOption(countOption('--max-cycles <count>', 'prints in a row without a person'))
    .addOption(countOption('--stack <count>', 'spare plates that its changer holds, or 0 for no changer', 0))
    .option('--gcode <path>', 'file with the G-code to add to each print (admins only)')
    .option('--no-gcode', 'remove that G-code')
    .addOption(keyOption())
    .action(async (printer: string, mode: string, { maxHeight, maxCycles, stack, gcode }: Options) => {
      const shop = writer();
      const { id } = await shop.findPrinter(printer);
      const fields = {
        selfClearing: mode === 'on',
        maxEjectHeightMm: maxHeight === 0 ? null : maxHeight,
        maxCycles,
        stackSize: stack === 0 ? null : stack,
        ...(gcode !== undefined && { ejectSnippet: gcode === false ? '' : await readSnippet(gcode) }),
      };
      const { entity } = await shop.execute({ type: 'printer.edit', id, ...fields }, Printer);
      printSuccess(describe(entity), { id });
    });

  printers
    .command('refill <printer>')
    .description('Record that its stack of plates was refilled, and reset its count of prints in a row.')
    .addOption(countOption('--plates <count>', 'spare plates now (default: a full stack)', 0))
    .addOption(keyOption())
    .action(async (printer: string, { plates }: { plates?: number }) => {
      const shop = writer();
      const { id } = await shop.findPrinter(printer);
      const { entity } = await shop.execute({ type: 'printer.refill', id, plates }, Printer);
      printSuccess(describe(entity), { id });
    });
}
