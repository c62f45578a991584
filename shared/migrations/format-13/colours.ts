/** Fixes the material and colours of format 12's active orders, and puts the main colour of stock first. */
import { hasHex } from '../filaments/colours.ts';
import {
  byId,
  type Choice,
  entryOf,
  filamentsFor,
  type Library,
  type PlateRef,
  platesOf,
} from '../library/plates.ts';
import { isActive, type MadeOf, stockKey } from '../library/stock.ts';
import type { Fields, OldShop } from '../old-shop.ts';

type Order = Readonly<{ state: string; items: readonly (Choice & Readonly<{ held: readonly MadeOf[] }>)[] }>;
type Print = PlateRef &
  Readonly<{ madeOf: MadeOf | null; booked?: Readonly<{ part: string | null; parts: MadeOf }> | null }>;

/** Only the JSON of a list of several colours, among few others, has this. */
const SEVERAL = { containing: '},{"colour":' };

export function migrateColours(shop: OldShop): void {
  const library: Library = { parts: byId(shop.rows('parts')), files: byId(shop.rows('files')) };
  const anyColour = shop.rows('settings')[0]?.['anyColour'] === true;
  const ordered = <T extends MadeOf>(made: T, part: unknown) => mainFirst(library, made, String(part));

  shop.change('parts', (part) => ({
    ...part,
    stock: (part['stock'] as MadeOf[]).map((entry) => ordered(entry, part['id'])),
  }));
  shop.change(
    'orders',
    (order) => ({
      ...order,
      items: (order as Order).items.map((item) => ({
        ...item,
        ...(isActive(order as Order) && fixedColours(library, item, anyColour)),
        held: item.held.map((entry) => ordered(entry, item.part)),
      })),
    }),
    SEVERAL,
  );
  shop.change(
    'prints',
    (stored) => {
      const print = stored as Print;
      const { madeOf, booked = null } = print;
      if (madeOf === null || madeOf.colours.length < 2) return stored;
      const part = booked?.part ?? library.parts.values().find((owner) => entryOf(owner, print))?.id;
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

/**
 * The fields in which an item writes down what it has left to its plate. There are none until it has a plate.
 * @param anyColour whether the plate's colours are only preferences
 */
function fixedColours(library: Library, item: Choice, anyColour: boolean): Fields {
  const filaments = filamentsFor(library, item);
  const [main] = filaments;
  if (main === undefined) return {};
  const stated = filaments.map(({ colour }) => (anyColour ? null : colour));
  const colour = item.colour ?? stated[0] ?? null;
  return { material: item.material ?? main.material, colour, colours: stated.with(0, colour) };
}

/** Colours were kept in alphabetical order. Only the main one could be chosen, so the others are those of the plate. */
function mainFirst<T extends MadeOf>(library: Library, made: T, part: string): T {
  if (made.colours.length < 2) return made;
  const stated = platesOf(library, library.parts.get(part))
    .map(({ fileId, plateIndex }) =>
      filamentsFor(library, { part, fileId, plateIndex, material: made.material }),
    )
    .find(({ length }) => length >= made.colours.length);
  const left = [...made.colours];
  const places = (stated ?? []).toReversed().map(({ colour }) => {
    const found = left.findIndex((has) => colour !== null && hasHex(colour, has));
    return found < 0 ? undefined : left.splice(found, 1)[0];
  });
  return { ...made, colours: [...places.reverse().flatMap((has) => has ?? left.shift() ?? []), ...left] };
}
