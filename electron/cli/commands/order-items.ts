/** The lines of an order and the parts of a product, as arguments: `NAME[:PLATE][=QUANTITY][@PRICE]`. */
import { existsSync } from 'node:fs';
import { integerParser } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { parseCents } from '../options.ts';
import { uploadFile } from './library.ts';

export const ITEM_HELP = 'a sliced file as FILE[:PLATE], followed by =QUANTITY unless that is 1';

const ITEM = /^(?<name>.+?)(?:(?<=\.3mf):(?<plate>\d+))?(?:=(?<quantity>[^=@]*))?(?:@(?<price>[^=@]*))?$/is;

/** Throws UsageError for a bad number. */
export function parseItem(text: string) {
  const { name = text, plate, quantity = '1', price } = ITEM.exec(text)?.groups ?? {};
  return {
    name,
    plateIndex: plate === undefined ? undefined : Number(plate),
    quantity: integerParser(`The quantity of ${name}`, 1, 1_000_000)(quantity),
    priceCents: price === undefined ? undefined : parseCents(price, `The price of ${name}`),
  };
}

/** Uploads the file at this path, or else finds it in the library. Resolves with its id. */
export async function resolveFile(context: CliContext, name: string): Promise<string> {
  const file = await (existsSync(name) ? uploadFile(context, name) : context.writer().findFile(name));
  return file.id;
}
