/** `parts`. */
import { type Command, Option } from 'commander';
import { formatMadeOf } from '#shared/contract/blocker-messages.ts';
import { LibraryFile, RECORDS } from '#shared/contract/v2.ts';
import { plateName } from '#shared/domain/jobs/figures.ts';
import { platesOf, withFile } from '#shared/domain/parts/plates.ts';
import { awaitsReview, isListed, isOutdated, SIDES } from '#shared/domain/parts/schema.ts';
import type { Stock } from '#shared/domain/parts/stock.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { CliContext } from '../context.ts';
import { actionsOn, addCommand } from '../declare.ts';
import { escapeText, formatTable } from '../format.ts';
import { argument, countOption, ON_OFF, parsedOption, textOption, withChoices } from '../options.ts';
import { parseItem, resolveFile } from './order-items.ts';

const { parts: Part } = RECORDS;

/** `12 PLA Black, 3 PLA Red`. */
export const formatStock = (stock: Stock) =>
  stock.map((entry) => `${entry.quantity} ${formatMadeOf(ENGLISH, entry)}`).join(', ') || '0';

export function addPartCommands(program: Command, context: CliContext): void {
  const { reader, writer, print, printList } = context;
  const parts = program
    .command('parts')
    .description('List, rename, merge, count and slice the parts that the shop makes.');
  const target = argument('<part>', 'name or ID, as shown by "parts list"');

  addCommand(parts, 'list', {
    description: 'List parts with their printer models and stock.',
    run: async () => {
      const shop = reader();
      const library = {
        parts: await shop.table('parts', Part),
        files: await shop.table('files', LibraryFile),
      };
      const rows = [...library.parts.values()].filter(isListed);
      printList('parts', rows, {
        PART: 'id',
        NAME: 'name',
        'FREE STOCK': ({ stock }) => formatStock(stock),
        'SLICED FOR': (part) =>
          distinct(platesOf(library, part).flatMap(({ file }) => file.printerModel ?? [])),
      });
    },
  });
  addCommand(parts, 'show', {
    description: "Show a part's stock and plates.",
    params: { target },
    run: async (values) => {
      const shop = reader();
      const part = await shop.findPart(values.target);
      const files = await shop.table('files', LibraryFile);
      const plates = part.plates.flatMap((entry) => withFile({ parts: new Map(), files }, entry) ?? []);
      const table = formatTable(plates, {
        'SLICED FOR': ({ file }) => file.printerModel,
        QUANTITY: 'quantity',
        NOTE: (plate) => {
          if (plate.replacedBy || isOutdated(part, plate)) return 'replaced';
          if (awaitsReview(part, plate)) return 'to approve';
          return plate.quantityFrom === 'guess' ? 'guess' : null;
        },
        FILE: ({ file, plateIndex }) => plateName(file, plateIndex),
      });
      print(
        part,
        `${escapeText(`${part.name} (${part.id}), free in stock: ${formatStock(part.stock)}`)}\n\n${table}`,
      );
    },
  });

  const action = actionsOn(parts, context, {
    target,
    find: (_, part) => writer().findPart(part),
    schema: Part,
  });
  const plateOf = async (text: string) => {
    const { name, plateIndex } = parseItem(text);
    return { fileId: await resolveFile(context, name), plate: plateIndex };
  };
  action('part.edit', {
    name: 'rename',
    params: { name: argument('<name>') },
    message: (before, { name }) => `${before.name} is now called ${name}.`,
  });
  action('part.merge', {
    params: { others: argument('<others...>', 'the parts to merge into it') },
    input: async ({ others }) => {
      const found = await Promise.all(others.map((other) => writer().findPart(other)));
      return { parts: found.map(({ id }) => id) };
    },
    message: (_, { name }, { others }) => `Merged ${others.join(', ')} into ${name}.`,
  });
  action('part.setPlate', {
    params: {
      file: argument('<file>', 'a path or a library file, as FILE[:PLATE]'),
      quantity: 'how many of the part one print makes',
      replaced: textOption('--replaces <file>', 'the plate of which this is a revision'),
    },
    input: async ({ file, quantity, replaced }) => ({
      replaces: replaced === undefined ? undefined : await plateOf(replaced),
      ...(await plateOf(file)),
      quantity,
    }),
    message: ({ name }, _, { file }) => `Saved ${file} as a plate of ${name}.`,
  });
  action('part.revise', {
    params: {
      files: argument('<files...>', 'a model, or plates as FILE[:PLATE]: paths or library files'),
      oldPartsGood: withChoices(
        new Option(
          '--old-parts <good|bad>',
          'whether the stock and the running prints still count',
        ).makeOptionMandatory(),
        { good: true, bad: false },
      ),
    },
    input: async ({ files, oldPartsGood }) => {
      const named = await Promise.all(files.map(plateOf));
      const library = await writer().table('files', LibraryFile);
      const model = named.find(({ fileId }) => library.get(fileId)?.plates.length === 0);
      return {
        model: model?.fileId,
        plates: named.filter((file) => file !== model),
        oldPartsGood: oldPartsGood === true,
      };
    },
    message: ({ name }, { id }) => `${name} has a new version, ${id}.`,
  });
  action('part.slice', {
    params: {
      quantity: 'slice for this many, without an order',
      material: ['--material <name>', 'material for --quantity'],
      supports: withChoices(new Option('--supports <on|off>', "supports (default: the profile's)"), ON_OFF),
      infillPercent: countOption('--infill <percent>', "infill (default: the profile's)", 0),
      scalePercent: parsedOption(
        '--scale <percent>',
        'makes another part of this size; 2540 for inches',
        Number,
      ),
      down: withChoices(
        new Option('--down <side>', 'the side that lies on the bed'),
        Object.fromEntries(SIDES.map((side) => [side, side])),
      ),
    },
    input: ({ quantity, material, ...settings }) => ({ quantity, material, settings }),
    message: (_, { name, id }) => `${name} (${id}) is sliced when it is needed. See "printraft today".`,
  });
  action('part.approve', { message: ({ name }) => `Approved the slice of ${name}.` });
  action('part.cancelSlicing', { message: ({ name }) => `${name} is no longer being sliced.` });
  action('part.count', {
    params: {
      stock: 'how many are in stock, without those set aside for orders',
      material: ['--material <name>', "material (default: the plate's)"],
      colour: ['--colour <name>', "colour (default: the plate's)"],
    },
    message: ({ name }, { stock }) => `${name}, free in stock: ${formatStock(stock)}.`,
  });
}
