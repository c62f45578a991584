/**
 * One schema for each form: the fields' text in, the command's body out. The rules for values are the
 * contract's own; only how they are typed is added here, which differs by what stands before decimals.
 */
import { z } from 'zod';
import { Commands } from '../../shared/domain/commands.ts';
import { Id } from '../../shared/domain/text.ts';
import {
  amount,
  amounts,
  blankAsNull,
  type Decimal,
  DENSITY,
  grams,
  list,
  localMoment,
  MILLIMETRES,
  MONEY,
  optionalId,
  type Unit,
  WHOLE,
} from './values.ts';

const printer = Commands['printer.create'].shape;
const filament = Commands['filament.create'].shape;
const spool = Commands['spool.create'].shape;
const text = z.string();

type Known = z.ZodType<number | null, number | null>;
type Amount = z.ZodType<number, number>;

/** What is known of a number, or nothing. */
export const known = (schema: Known, decimal: Decimal, unit: Unit = WHOLE) =>
  blankAsNull(amount(schema as Amount, unit, decimal));
const knownGrams = (schema: Known, decimal: Decimal) => blankAsNull(grams(schema as Amount, decimal));
const knownMoment = (schema: Known) => blankAsNull(localMoment(schema as Amount));
/** A part of a build volume, in millimetres. */
export const length = (decimal: Decimal) => known(printer.widthMm.unwrap(), decimal);

export function printerSchemas(decimal: Decimal) {
  const printerEdit = z.object({
    maker: printer.maker,
    model: printer.model,
    note: printer.note.unwrap(),
    widthMm: length(decimal),
    depthMm: length(decimal),
    heightMm: length(decimal),
    nozzlesUm: amounts(printer.nozzlesUm.unwrap(), MILLIMETRES, decimal),
    slots: amount(printer.slots.unwrap(), WHOLE, decimal),
    plate: printer.plate.unwrap(),
    materials: list(printer.materials.unwrap()),
    tags: list(printer.tags.unwrap()),
    group: printer.group.unwrap(),
  });
  return { printerEdit, printerCreate: printerEdit.extend({ id: optionalId }) };
}

const name = {
  maker: text.pipe(filament.maker.unwrap()),
  colour: filament.colour,
  hex: blankAsNull(filament.hex.unwrap()),
};
const material = text.pipe(filament.material as z.ZodType<z.output<typeof filament.material>, string>);
const product = { ...name, material };

export function filamentSchemas(decimal: Decimal) {
  const filamentEdit = z.object({
    ...name,
    moreHexes: list(filament.moreHexes.unwrap()),
    densityMgPerCm3: known(filament.densityMgPerCm3.unwrap(), decimal, DENSITY),
    diameterUm: amount(filament.diameterUm.unwrap(), MILLIMETRES, decimal),
    netMg: knownGrams(filament.netMg.unwrap(), decimal),
    emptyReelMg: knownGrams(filament.emptyReelMg.unwrap(), decimal),
    nozzleC: known(filament.nozzleC.unwrap(), decimal),
    bedC: known(filament.bedC.unwrap(), decimal),
    priceCents: known(filament.priceCents.unwrap(), decimal, MONEY),
    reorderBelowMg: knownGrams(filament.reorderBelowMg.unwrap(), decimal),
    article: filament.article.unwrap(),
    note: filament.note.unwrap(),
  });
  return { filamentEdit, filamentCreate: filamentEdit.extend({ id: optionalId, material }) };
}

/** Empty means a full spool. */
const remaining = text.transform((typed) => (typed.trim() === '' ? undefined : typed));
const weighing = { note: Commands['spool.weigh'].shape.note.unwrap() };

/** Into a slot of a printer, `PRINTER/SLOT` as the list of slots has it, or to a shelf. */
export const spoolMove = z
  .object({ to: text, location: spool.location.unwrap() })
  .transform(({ to, location }) => {
    const at = to.lastIndexOf('/');
    if (at < 0) return { printer: null, slot: null, location };
    return { printer: to.slice(0, at), slot: Number(to.slice(at + 1)), location: '' };
  });
export const spoolLoad = z.object({ spool: Id });

type Details = Readonly<{
  id?: string | undefined;
  totalMg: number;
  remainingMg?: number | undefined;
  note: string;
  location: string;
  lot: string;
  emptyReelMg: number | null;
  openedAt: number | null;
  driedAt: number | null;
  count: number;
}>;
type Product = Readonly<{ maker: string; colour: string; hex: string | null; material: string }>;
type Of = Readonly<{ of: 'listed'; filament: string }> | (Readonly<{ of: 'new' }> & Product);

function createBody(values: Details & Of): z.input<(typeof Commands)['spool.create']> {
  const { id, totalMg, note, location, lot, emptyReelMg, openedAt, driedAt, count } = values;
  const remainingMg = values.remainingMg ?? totalMg;
  const details = { note, location, lot, emptyReelMg, openedAt, driedAt };
  const rest = { id, totalMg, remainingMg, ...details, count };
  if (values.of === 'listed') return { filament: { id: values.filament }, ...rest };
  const { maker, colour, hex } = values;
  return { filament: { product: { maker, material: values.material, colour, hex } }, ...rest };
}

const weightOf = <W extends object>({ withReel: _, ...weight }: W & { withReel: string }) => weight;

export function spoolSchemas(decimal: Decimal) {
  const place = {
    note: spool.note.unwrap(),
    lot: spool.lot.unwrap(),
    emptyReelMg: knownGrams(spool.emptyReelMg.unwrap(), decimal),
    openedAt: knownMoment(spool.openedAt.unwrap()),
    driedAt: knownMoment(spool.driedAt.unwrap()),
  };
  const spools = {
    id: optionalId,
    totalMg: grams(spool.totalMg, decimal),
    remainingMg: remaining.pipe(grams(spool.remainingMg, decimal).optional()),
    location: spool.location.unwrap(),
    count: amount(spool.count.unwrap(), WHOLE, decimal),
    ...place,
  };
  /** Spools of a filament in the list, or of a new one. */
  const spoolCreate = z
    .discriminatedUnion('of', [
      z.object({ of: z.literal('listed'), filament: Id, ...spools }),
      z.object({ of: z.literal('new'), ...product, ...spools }),
    ])
    .transform(createBody);
  /** What the scales show. */
  const spoolWeight = grams(spool.remainingMg, decimal);
  const net = z.object({ withReel: z.literal(''), remainingMg: spoolWeight, ...weighing });
  const gross = z.object({ withReel: z.literal('yes'), grossMg: spoolWeight, ...weighing });
  const reel = { emptyReelMg: grams(spool.emptyReelMg.unwrap() as Amount, decimal) };
  /** `withReel` is a box that is ticked or not: then the other weight is of no concern. */
  const spoolWeigh = z.discriminatedUnion('withReel', [net, gross]).transform(weightOf);
  /** The same where nobody knows yet what the empty reel weighs. */
  const spoolWeighReel = z.discriminatedUnion('withReel', [net, gross.extend(reel)]).transform(weightOf);
  return { spoolCreate, spoolEdit: z.object(place), spoolWeight, spoolWeigh, spoolWeighReel };
}
