/**
 * What really exists: parts, prints, orders and payments. It is plain data, so that a mistake can be tried on a copy. Nothing
 * in here is read from PrintRaft, apart from the ids that it gives to things.
 */
import { sumBy } from '#shared/lib/arrays.ts';
import { type Colour, type Pile, pileOf } from './piles.ts';

/** One shape, with the file that prints it. Its `id` is that of its part. */
export type Design = {
  id: string;
  fileId: string;
  perPlate: number;
  grams: number;
  minutes: number;
  /** It has a buyer's name on it. */
  isPersonal: boolean;
  /** What is made instead. Its own pieces do for that one, unless it is condemned. */
  next: string | null;
  isCondemned: boolean;
  shelf: Pile;
  /** In the bin, but on top: an undo or a reinstated order can still fetch them. */
  scrap: Pile;
};

export const PRICE_NAMES = [
  'Black',
  'Pink',
  'machine',
  'power',
  'labour',
  'magnet',
  'mailer',
  'postage',
  'fee',
] as const;
export type PriceName = (typeof PRICE_NAMES)[number];
/** Null while nobody has entered the price. */
export type Prices = Readonly<Record<PriceName, number | null>>;

/** The filament in the objects of every mixed plate. */
export const MIXED_MM = 1_000;

/** What one design has on a mixed plate: its objects, and its stretch of the filament. */
type Member = { design: string; objects: string[]; fromMm: number; toMm: number };

/** What a plate has of one design. A mixed plate has one of these for each member, and they share its `id`. */
export type Print = {
  id: string;
  number: number;
  job: string;
  printer: string;
  design: string;
  colour: Colour;
  isWrongColour: boolean;
  /** Epoch milliseconds. */
  startedAt: number;
  place: 'printing' | 'plate' | 'cleared';
  member?: Member;
  pieces: number;
  goodParts: number;
  /** Of the whole plate, like `minutes`. */
  grams: number;
  minutes: number;
  prices: Prices;
};

/** One kind of part of a line. */
export type Slot = {
  design: string;
  perUnit: number;
  /** Replacements that have yet to be sent. */
  owed: number;
  /** What the customer has, by design, in the order in which they were first sent. */
  kept: Record<string, Pile>;
};

export type Line = {
  id: number;
  sku: string | null;
  colour: Colour;
  text: string | null;
  quantity: number;
  priceCents: number;
  discountCents: number;
  shipped: number;
  cancelled: number;
  slots: Slot[];
};

export type Parcel = {
  prices: Prices;
  labourMinutes: number;
  magnets: number;
  mailers: number;
  /** Null for the usual postage. */
  postageCents: number | null;
  /** What the store's fees are taken from, in an order's first parcel. */
  paidCents: number;
};

export type Order = {
  id: string;
  lines: Line[];
  isCancelled: boolean;
  discountCents: number;
  shippingCents: number;
  refundedCents: number;
  parcels: Parcel[];
  /** Null unless it was placed in the online store. */
  store: {
    ref: string;
    paidAt: number;
    status: 'paid' | 'shipped' | 'cancelled' | 'refunded';
    sold: Line[];
  } | null;
};

export type World = {
  designs: Record<string, Design>;
  /** By the id of their file. */
  mixedPlates: Record<string, { members: Member[]; grams: number; minutes: number }>;
  prints: Print[];
  orders: Order[];
  /** Parts that came back and were thrown away. */
  returnedScrap: Pile;
  bought: { magnet: number; mailer: number };
  prices: Prices;
  firstPrices: Prices;
};

export function required<T>(value: T | null | undefined): T {
  if (value === undefined || value === null) throw new Error('the simulator has lost track of something');
  return value;
}

export const designOf = ({ designs }: World, id: string): Design => required(designs[id]);
export const orderOf = ({ orders }: World, id: string): Order =>
  required(orders.find((order) => order.id === id));
export const lineOf = ({ lines }: Order, id: number): Line => required(lines.find((line) => line.id === id));

export function addDesign(
  world: World,
  given: Omit<Design, 'next' | 'isCondemned' | 'shelf' | 'scrap'>,
): void {
  world.designs[given.id] = { ...given, next: null, isCondemned: false, shelf: pileOf(), scrap: pileOf() };
}

/** The design on whose shelf the pieces of this one lie. */
export function homeOf(world: World, id: string): Design {
  const design = designOf(world, id);
  return design.next === null || design.isCondemned ? design : homeOf(world, design.next);
}

/** The design that a customer who orders this one gets today. */
export function latestOf(world: World, id: string): Design {
  const design = designOf(world, id);
  return design.next === null ? design : latestOf(world, design.next);
}

export const dueUnits = (order: Order, line: Line): number =>
  order.isCancelled ? 0 : line.quantity - line.cancelled - line.shipped;

export const dueParts = (order: Order, line: Line, slot: Slot): number =>
  order.isCancelled ? 0 : dueUnits(order, line) * slot.perUnit + slot.owed;

export const slotsOf = (order: Order) =>
  order.lines.flatMap((line) => line.slots.map((slot) => ({ order, line, slot })));

export const isOwed = (order: Order): boolean =>
  slotsOf(order).some(({ line, slot }) => dueParts(order, line, slot) > 0);

/** How many of a personalised design its buyer still waits for. */
export const dueOf = (world: World, { id }: Design): number =>
  sumBy(world.orders.flatMap(slotsOf), ({ order, line, slot }) =>
    slot.design === id ? dueParts(order, line, slot) : 0,
  );
