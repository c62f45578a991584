/** Fixes the material and colours of format 12's active orders, and puts the main colour of stock first. */
import { colourMatches } from '#shared/domain/filaments/matching.ts';
import type { LibraryFile, Order, Part, Print } from '#shared/domain/model.ts';
import { wantedBy, withFixedColours } from '#shared/domain/catalogue/colours.ts';
import { isActive } from '#shared/domain/orders/schema.ts';
import { type Library, platesOf } from '#shared/domain/parts/plates.ts';
import { isSamePlate, type MadeOf, refOf } from '#shared/domain/parts/schema.ts';
import { stockKey } from '#shared/domain/parts/stock.ts';
import { withAddedFields } from '#shared/domain/state/added-fields.ts';
import type { Fields, OldShop } from './old-shop.ts';

/** Only the JSON of a list of several colours, among few others, has this. */
const SEVERAL = { containing: '},{"colour":' };

export function migrateColours(shop: OldShop): void {
  const byId = <T>(table: 'parts' | 'files') =>
    new Map(shop.rows(table).map((row) => [row['id'], withAddedFields(table, row) as T]));
  const library = { parts: byId<Part>('parts'), files: byId<LibraryFile>('files') };
  const anyColour = shop.rows('settings')[0]?.['anyColour'] === true;
  const ordered = <T extends MadeOf>(made: T, part: unknown) => mainFirst(library, made, String(part));

  shop.change('parts', (part) => ({
    ...part,
    stock: ((part['stock'] ?? []) as MadeOf[]).map((entry) => ordered(entry, part['id'])),
  }));
  shop.change(
    'orders',
    (stored) => {
      const order = withAddedFields('orders', stored) as Order;
      const items = order.items.map((item) => ({
        ...(isActive(order) ? withFixedColours(library, item, anyColour) : item),
        held: item.held.map((entry) => ordered(entry, item.part)),
      }));
      return { ...stored, items };
    },
    SEVERAL,
  );
  shop.change(
    'prints',
    (stored) => {
      const print = withAddedFields('prints', stored) as Print;
      const { madeOf, booked } = print;
      if (madeOf === null || madeOf.colours.length < 2) return stored;
      const hasPlate = ({ plates }: Part) => plates.some((plate) => isSamePlate(plate, print));
      const part = booked?.part ?? library.parts.values().find(hasPlate)?.id;
      return {
        ...stored,
        madeOf: ordered(madeOf, part),
        booked: booked && { ...booked, parts: ordered(booked.parts, part) },
      };
    },
    SEVERAL,
  );
  const withKey = (job: Fields) => {
    if (typeof job['stockKey'] !== 'string') return job;
    const [material, ...names] = job['stockKey'].split('/');
    const made = { material: material || null, colours: names.map((colour) => ({ colour, hex: null })) };
    return { ...job, stockKey: stockKey(ordered(made, job['part'])) };
  };
  shop.tables.set('jobs', shop.rows('jobs').map(withKey));
}

/** Colours were kept in alphabetical order. Only the main one could be chosen, so the others are those of the plate. */
function mainFirst<T extends MadeOf>(library: Library, made: T, part: string): T {
  if (made.colours.length < 2) return made;
  const stated = platesOf(library, library.parts.get(part))
    .map((plate) =>
      wantedBy(library, { part, ...refOf(plate), material: made.material, colour: null }, false),
    )
    .find(({ length }) => length >= made.colours.length);
  const left = [...made.colours];
  const places = (stated ?? []).toReversed().map(({ colour }) => {
    const found = left.findIndex((has) => colour !== null && colourMatches(colour, has));
    return found < 0 ? undefined : left.splice(found, 1)[0];
  });
  return { ...made, colours: [...places.reverse().flatMap((has) => has ?? left.shift() ?? []), ...left] };
}
