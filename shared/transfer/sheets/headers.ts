/** Matches the headers of a CSV file to a sheet's columns. */
import { type ImportOptions, isPersonalColumn, OPTION_FIELD } from '../../contract/import-export.ts';
import { unescapeFormula } from '../csv.ts';
import { unitFactor } from './decimals.ts';
import { type Column, readableColumns, type TableLayout } from './sheet.ts';

const FULL_WEIGHT =
  'total weight, net weight, initial weight, starting weight, start weight, original weight, full weight, ' +
  'filament weight, full spool, label weight, spool size, size, capacity, net, initial, start, weight, ' +
  'gesamtgewicht, nettogewicht, anfangsgewicht, gesamt, gewicht';

/**
 * Headers of other programs and of hand-made spreadsheets, by field, best first. Unlike a field's own aliases, they
 * apply only if no other column provides the field, and may have any spacing, punctuation and unit.
 */
const SYNONYMS: Readonly<Record<string, string>> = {
  maker: 'vendor name, brand name, make, hersteller, marke',
  model: 'modell',
  material: 'filament type, material type, type, typ',
  variant: 'material type, filament type, subtype, finish, series, product line, type, variante',
  colour: 'filament colour, farbe, farbname, filament name, name',
  hex: 'colour code, hex code, hex colour, rgb, rgba, farbcode',
  densityMgPerCm3: 'dichte',
  diameterUm: 'filament diameter, durchmesser',
  nozzleC: 'nozzle temperature, nozzle temp, extruder temp, print temp, temperature',
  bedC: 'bed temperature, bed temp',
  article: 'artikelnummer',
  netMg: FULL_WEIGHT,
  totalMg: FULL_WEIGHT,
  remainingMg:
    'weight remaining, grams remaining, filament remaining, remaining filament, amount remaining, weight left, ' +
    'grams left, amount left, current weight, quantity g, quantity kg, amount g, amount kg, left, available, restgewicht, restmenge, rest, verbleibend, übrig',
  remainingPercent: 'percent remaining, % remaining, percent left, % left, left, rest',
  usedMg:
    'used weight, weight used, grams used, filament used, amount used, consumed, usage, verbraucht, verbrauch',
  usedPercent: 'percent used, % used, verbraucht',
  grossMg: 'gross, measured weight, bruttogewicht',
  count: 'qty, count, number of spools, spool count, spools, rolls, anzahl, stück, menge',
  emptyReelMg: 'empty spool weight, empty spool, empty weight, tare weight, tare, leergewicht, tara',
  priceCents:
    'price, cost, purchase price, unit price, price per spool, cost per spool, price paid, preis, kosten',
  location: 'storage location, storage, lagerort, standort, ort',
  lot: 'batch number, serial number, charge',
  openedAt: 'first use, date opened, opened on, opened date, open date, geöffnet, geöffnet am',
  driedAt: 'last dried, date dried, dried on, getrocknet, getrocknet am',
  spoolName: 'display name',
  file: 'gcode, datei',
  weightMg: 'grams, filament weight, gewicht',
  copies: 'qty, anzahl, stückzahl, menge',
  dueAt:
    'due date, due at, ship by, deadline, due on, due by, date due, needed by, fällig, fällig am, termin',
  estimateSeconds: 'print time, druckzeit',
  customer: 'client, kunde, customer name, buyer, billing name',
  order:
    'external id, order number, order no, order id, order ref, order reference, reference, bestellnummer, bestellung',
  recipient: 'ship name, shipping name, name',
  sku: 'item sku, product sku, lineitem sku, article number, artikelnummer',
  item: 'item name, product, product name, lineitem name, title, artikel, artikelname, produkt, produktname',
  variations: 'variation, variant, lineitem variant, options, variante, varianten, variationen',
  lineColour: 'item colour, filament colour, farbe',
  quantity: 'qty, lineitem quantity, count, anzahl, stückzahl, menge',
  lineDiscount: 'lineitem discount, item discount, positionsrabatt',
  discountCents:
    'discount amount, order discount, total discount, discount total, discounts, coupon amount, rabatt',
  refundedCents:
    'refunded amount, refund amount, amount refunded, total refunded, refund, erstattung, erstattet',
  shippingCents:
    'shipping amount, shipping total, shipping price, shipping fee, order shipping, delivery charge, shipping, versandkosten',
  shippingDiscount: 'delivery discount, versandrabatt',
  feeCents: 'fees, fee, gebühren',
  lineMaterial: 'item material, filament type, filament, werkstoff',
  size: 'item size, größe, groesse',
  finish: 'style, ausführung',
  personalised: 'personalization, personalisierung, custom text, engraving, gravur, wunschtext, text',
  cancelled: 'canceled at, cancelled at, cancelled, canceled, storniert',
  paid: 'paid, bezahlt',
  shipped:
    'shipped at, shipped on, shipped date, versanddatum, shipped, sent, dispatched, fulfilled, delivered, versendet, versandt, verschickt, geliefert',
  status: 'order status, bestellstatus',
  payment: 'financial status',
  note: 'comments, note text, remarks, description, notiz, bemerkung, kommentar, name',
};

export const cleanHeader = (header: string) => unescapeFormula(header).trim().replace(/\s+/g, ' ');
export const headerKey = (header: string) => cleanHeader(header).toLowerCase();

const keyOf = (name: string) =>
  name
    .toLowerCase()
    .replaceAll('color', 'colour')
    .replace(/[^\p{L}\d%]/gu, '');

/** A unit in brackets, or a common one as the last word. */
const UNIT = /[([](?:in )?([^()[\]]*)[)\]]$|[ _](?:in[ _])?(k?g|grams|lbs?|oz|mm|eur|usd|gbp|%|\p{Sc})$/u;

/** `Used weight [kg]` → `{key: 'usedweightkg', name: 'usedweight', unit: 'kg'}`. */
function parseHeader(header: string) {
  // A Japanese or Chinese keyboard types full-width brackets.
  const text = headerKey(header).replace(/[（）［］]/g, (bracket) => bracket.normalize('NFKC'));
  const match = UNIT.exec(text);
  return {
    key: keyOf(text),
    name: keyOf(text.slice(0, match?.index)),
    unit: (match?.[1] ?? match?.[2] ?? '').trim(),
  };
}

/** `Remaining (m)` is not a weight, and a plain `Remaining` is not a percentage. */
function acceptsUnit({ quantity }: Column, { key, unit }: ReturnType<typeof parseHeader>): boolean {
  if (quantity === 'percent') return /%|percent/.test(key);
  if (quantity === undefined) return unit === '' || unitFactor('mg', unit) === undefined;
  return quantity === 'date' || unitFactor(quantity, unit) !== undefined;
}

/** The keys of all names for a column, best first. */
const keysOf = ({ header, aliases, field }: Column) =>
  [parseHeader(header).name, ...aliases, ...(SYNONYMS[field]?.split(', ') ?? [])].map(keyOf);

/** Returns a test of whether any of the layouts has a column of that name. */
export function headerRecogniser(layouts: readonly TableLayout[]): (header: string) => boolean {
  let keys: ReadonlySet<string> | undefined;
  return (header) => {
    keys ??= new Set(layouts.flatMap(readableColumns).flatMap(keysOf));
    const { key, name } = parseHeader(header.slice(0, 80));
    return keys.has(key) || keys.has(name);
  };
}

/** A column of the file. `column` is undefined if it is ignored; `isExact` is false for a synonym. */
export type MatchedHeader = Readonly<{
  header: string;
  column: Column | undefined;
  unit: string;
  isExact: boolean;
}>;

/** Finds the target of a mapping by its field name or its header. */
export function findColumn(sheet: TableLayout, target: string): Column | undefined {
  const column =
    readableColumns(sheet).find(({ field }) => field === target) ?? matchHeaders(sheet, [target])[0]?.column;
  return column?.computed === false ? column : undefined;
}

/**
 * A column that is named after a product's option can be read as that option, such as a pet's tag's "Phone number".
 * @param field what the column is to be read as
 */
export function isDiscarded(sheet: TableLayout, header: string, field?: string | null): boolean {
  if (!sheet.hasPersonalData || !isPersonalColumn(header) || (field && field === sheet.flagField))
    return false;
  const option = sheet.columns.find(
    (column) => column.field.startsWith(OPTION_FIELD) && headerKey(column.header) === headerKey(header),
  );
  return option === undefined || (field ?? option.field) !== option.field;
}

/** Matches by the user's mapping, then by the columns' own headers and aliases, then by synonyms. */
export function matchHeaders(
  sheet: TableLayout,
  headers: readonly string[],
  mapping: ImportOptions['columns'] = [],
): readonly MatchedHeader[] {
  const targets = new Map(mapping.map(({ header, field }) => [headerKey(header), field]));
  const flag = sheet.columns.find(({ field }) => field === sheet.flagField);
  if (flag && !targets.has(headerKey(flag.header))) targets.set(headerKey(flag.header), flag.field);
  const all = headers.map(cleanHeader).map((header) => {
    const wanted = targets.get(header.toLowerCase());
    const target = isDiscarded(sheet, header, wanted) ? null : wanted;
    const column = typeof target === 'string' ? findColumn(sheet, target) : undefined;
    return { header, ...parseHeader(header), column, isMapped: target !== undefined, isExact: true };
  });
  const openHeaders = () => all.filter(({ column, isMapped }) => column === undefined && !isMapped);
  const openColumns = () =>
    readableColumns(sheet).filter((candidate) => !all.some(({ column }) => column === candidate));

  for (const column of openColumns()) {
    const names = [column.header.toLowerCase(), ...column.aliases];
    for (const item of openHeaders()) if (names.includes(item.header.toLowerCase())) item.column = column;
  }
  for (const column of openColumns()) {
    const candidates = openHeaders().filter((item) => acceptsUnit(column, item));
    const [best] = keysOf(column).flatMap((key) =>
      candidates.filter((item) => item.name === key || item.key === key),
    );
    if (best !== undefined) {
      best.column = column;
      best.isExact = false;
    }
  }
  return all.map((item) => {
    const { header, column, unit, isExact } = item;
    // In a header that the user mapped, the brackets may hold a remark.
    return { header, column, isExact, unit: column && acceptsUnit(column, item) ? unit : '' };
  });
}
