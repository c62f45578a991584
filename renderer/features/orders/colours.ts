/** The colours that an order or a product asks for, and those that its parts really have. */
import { productsByPart } from '#shared/domain/inventory/levels.ts';
import { isColourName } from '#shared/domain/catalogue/option-names.ts';
import type { LineValue } from '#shared/domain/catalogue/option-schema.ts';
import { colourName, isHex, normalizeColour } from '#shared/domain/filaments/matching.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { Shop } from '#shared/domain/model.ts';
import { usableBy, wantedBy } from '#shared/domain/catalogue/colours.ts';
import type { OrderItem } from '#shared/domain/orders/schema.ts';
import { canBeSameMaterial } from '#shared/domain/parts/plates.ts';
import type { MadeOf, PartChoice } from '#shared/domain/parts/schema.ts';
import { countOf, madeOf, type Stock, withEntries } from '#shared/domain/parts/stock.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { weakMemo } from '#shared/lib/weak-memo.ts';

export type Catalogue = Pick<Shop, 'parts' | 'files' | 'products' | 'settings'>;

const wantedIn = (shop: Catalogue, choice: PartChoice) => wantedBy(shop, choice, settingsOf(shop).anyColour);

const productsIn = weakMemo((products: Shop['products']) => productsByPart(products.values()));

/** Accepts the parts that a choice can use. */
export const suitsChoice = (shop: Catalogue, choice: PartChoice) =>
  usableBy(shop, choice, settingsOf(shop).anyColour, productsIn(shop.products).get(choice.part) ?? []);

/** What a choice's parts have to be made of. There are no colours if any will do, as with a slicer's default. */
export const requiredBy = (shop: Catalogue, choice: PartChoice): MadeOf =>
  madeOf(
    wantedIn(shop, choice).map((wanted) => (wanted.colourRequired ? wanted : { ...wanted, colour: null })),
  );

/** Leaves out a material that is the required one, and so goes without saying. */
export const comparedWith = <T extends MadeOf>(required: MadeOf, made: T): T =>
  canBeSameMaterial(required.material, made.material) ? { ...made, material: null } : made;

/** What the customer gets: the colours that were asked for, except for the parts that really have others. */
export function contentsOf(shop: Catalogue, item: OrderItem): Stock {
  const ordered = { ...item, allocated: [], shipped: [] };
  const required = requiredBy(shop, ordered);
  const suits = suitsChoice(shop, ordered);
  const usual = requiredBy(shop, { ...ordered, fileId: null, plateIndex: null, material: null });
  const isUsual = usual.material !== null && canBeSameMaterial(usual.material, item.material);
  const isAsAsked = (made: MadeOf) =>
    suits(made) && (required.colours.length > 0 || made.colours.length === 0);
  const others = withEntries(item.allocated, item.shipped).filter((entry) => !isAsAsked(entry));
  return [{ ...required, quantity: item.wanted - countOf(others) }, ...others]
    .filter(({ quantity }) => quantity > 0)
    .map((entry) => (isUsual ? comparedWith(required, entry) : entry));
}

const colourWordsOf = (colour: string) =>
  normalizeColour(isHex(colour) ? colourName(colour) : colour).split(' ');

/**
 * Leaves out "Color: White" beside parts that all say White or Jade White. With two colours, the options say which goes
 * where, so they stay.
 */
export function withoutShownColour(
  values: readonly LineValue[],
  shown: readonly string[],
): readonly LineValue[] {
  const [only, ...others] = distinct(shown);
  if (only === undefined || others.length > 0) return values;
  const words = colourWordsOf(only);
  const repeats = ({ option, value, isText }: LineValue) =>
    !isText &&
    (option === '' || isColourName(option)) &&
    colourWordsOf(value).every((word) => words.includes(word));
  return values.filter((value) => !repeats(value));
}
