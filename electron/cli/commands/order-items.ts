/** The lines of an order and the parts of a product, as arguments: `NAME[:PLATE][=QUANTITY[,COLOUR]][@PRICE]`. */
import { existsSync } from 'node:fs';
import { integerParser } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { parseCents } from '../options.ts';
import { uploadFile } from './library.ts';

export const ITEM_HELP = 'part:NAME or FILE[:PLATE], followed by =QUANTITY or =QUANTITY,COLOUR';

const ITEM =
  /^(?<name>.+?)(?:(?<=\.3mf):(?<plate>\d+))?(?:=(?<quantity>[^=@,]*)(?:,(?<colour>[^=@]+))?)?(?:@(?<price>[^=@]*))?$/is;

/** Throws UsageError for a bad number. */
export function parseItem(text: string) {
  const { name = text, plate, quantity = '1', colour, price } = ITEM.exec(text)?.groups ?? {};
  return {
    name,
    plateIndex: plate === undefined ? undefined : Number(plate),
    quantity: integerParser(`The quantity of ${name}`, 1, 1_000_000)(quantity),
    colour,
    priceCents: price === undefined ? undefined : parseCents(price, `The price of ${name}`),
  };
}

/** Uploads the file at this path, or else finds it in the library. Resolves with its id. */
export async function resolveFile(context: CliContext, name: string): Promise<string> {
  const file = await (existsSync(name) ? uploadFile(context, name) : context.writer().findFile(name));
  return file.id;
}

export const PART_PREFIX = 'part:';

/** Resolves with the fields that name an item's part, itself or by one of its plates. */
export async function resolvePart(context: CliContext, name: string, plateIndex: number | undefined) {
  if (!name.startsWith(PART_PREFIX)) return { fileId: await resolveFile(context, name), plateIndex };
  return { part: (await context.writer().findPart(name.slice(PART_PREFIX.length))).id };
}
