/**
 * A print or a shipment without a price takes the first price that is set afterwards, and keeps it. Most such
 * records are archived by then, so the price is remembered here instead of being copied into them.
 */
import type { Entities, Print, Shop, Spool } from '../model.ts';
import { DEFAULT_SETTINGS, FEE_STORES } from '../settings/schema.ts';
import type { Draft } from '../state/draft.ts';
import { amountOfCharge } from './corrected-prices.ts';
import { type BookedFigure, Rates } from './usage-schema.ts';
import { centsPerKgOf, MG_PER_KG, unitMillicentsOf } from './prices.ts';

type FirstPrice = Entities['firstPrices'];
type Lookup = (id: string) => FirstPrice | undefined;
/** The records that price an ended print. */
export type Prices = { readonly [T in 'spools' | 'firstPrices' | 'priceCorrections']: Pick<Shop[T], 'get'> };

const RATES = Rates.keyof().options;
const PRINTER_RATES = ['hourlyRateCents', 'powerWatts'] as const;
const SPOOL_PRICING = ['priceCents', 'totalMg', 'filament'] as const;
const SHIPPING_SETTINGS = ['labourRateCents', 'postageCents'] as const;
const FEE_FIELDS = ['percent', 'perOrderCents'] as const;

const filamentKey = (id: string) => `filament/${id}`;
export const spoolKey = (id: string) => `spool/${id}`;
export const rateKey = (name: keyof Rates, printer = '') => `${name}/${printer}`;
export const boughtKey = (part: string) => `part/${part}`;
export const settingKey = (name: (typeof SHIPPING_SETTINGS)[number]) => `${name}/`;
/** The key of a store's percentage or its fee per order. Without `name`, it is the key of the whole fee. */
export const feeKey = (store: string, name?: (typeof FEE_FIELDS)[number]) => `fee/${store}/${name ?? ''}`;

function firstCentsPerKg(lookUp: Lookup, { id, filament, totalMg }: Spool): number | null {
  const first = lookUp(spoolKey(id)) ?? lookUp(filamentKey(filament));
  return first === undefined ? null : (first.value * MG_PER_KG) / (first.perMg ?? totalMg);
}

/** A figure's price per kg, in fractional cents. Null if the spool has never had a price, or is not known. */
export const centsPerKgFor = (shop: Prices, { endedAt }: Print, { spool: id, centsPerKg }: BookedFigure) =>
  amountOfCharge(shop, {
    key: spoolKey(id ?? ''),
    at: endedAt ?? Infinity,
    stored: centsPerKg,
    first() {
      const spool = shop.spools.get(id);
      return spool ? firstCentsPerKg((key) => shop.firstPrices.get(key), spool) : null;
    },
  });

/** The rate that applies to a print: its own, or else the first that was set later. Null if it has never been set. */
export const rateFor = (shop: Prices, { rates, printer, endedAt }: Print, name: keyof Rates) =>
  amountOfCharge(shop, {
    key: rateKey(name, printer),
    at: endedAt ?? Infinity,
    stored: rates?.[name] ?? null,
    first: () =>
      (shop.firstPrices.get(rateKey(name, printer)) ?? shop.firstPrices.get(rateKey(name)))?.value ?? null,
  });

/**
 * Notes the prices that the current command has set for the first time.
 * @param isUndo if true, a first price that is being undone was a mistake, and is forgotten
 */
export function rememberFirstPrices(draft: Draft, isUndo: boolean): void {
  const lookUp: Lookup = (id) => draft.get('firstPrices', id);
  const track = (id: string, before: number | null, value: number | null, perMg: number | null = null) => {
    if (before === null && value !== null && !lookUp(id)) draft.put('firstPrices', { id, value, perMg });
    else if (isUndo && value === null && lookUp(id)?.value === before) draft.remove('firstPrices', id);
  };
  /**
   * Like `track`, for a shipment's prices. Until a first price is noted, shipments use the current one. So a
   * price that was set in an earlier release is noted before it changes.
   */
  const trackShipped = (id: string, before: number | null, value: number | null) => {
    if (!isUndo && before !== value) track(id, null, before);
    track(id, before, value);
  };
  const priceOf = (spool: Spool) => centsPerKgOf(spool, draft.get('filaments', spool.filament));

  for (const { table, id, before } of draft.touched()) {
    if (table === 'filaments' && before) {
      const { priceCents, netMg } = draft.get(table, id) ?? before;
      if (priceCents !== before.priceCents) track(filamentKey(id), before.priceCents, priceCents, netMg);
    } else if (table === 'spools' && before) {
      const after = draft.get(table, id) ?? before;
      if (SPOOL_PRICING.every((field) => after[field] === before[field])) continue;
      // The spool's first price per kg may depend on the fields that have changed, so it is stored now, from
      // the old values.
      const settled = isUndo ? null : firstCentsPerKg(lookUp, before);
      if (settled === null) track(spoolKey(id), priceOf(before), priceOf(after), MG_PER_KG);
      else track(spoolKey(id), null, settled, MG_PER_KG);
    } else if (table === 'printers' && before) {
      const after = draft.get(table, id) ?? before;
      for (const name of PRINTER_RATES)
        if (after[name] !== before[name] && (isUndo || !lookUp(rateKey(name))))
          track(rateKey(name, id), before[name], after[name]);
    } else if (table === 'settings') {
      const after = draft.get(table, id) ?? DEFAULT_SETTINGS;
      for (const name of RATES) track(rateKey(name), before?.[name] ?? null, after[name]);
      for (const name of SHIPPING_SETTINGS)
        trackShipped(settingKey(name), before?.[name] ?? null, after[name]);
      for (const store of FEE_STORES) {
        const [old, fee] = [before, after].map((settings) =>
          settings?.storeFees.find((row) => row.store === store),
        );
        for (const name of FEE_FIELDS) track(feeKey(store, name), null, (old ?? fee)?.[name] ?? null);
      }
    } else if (table === 'parts' && before?.bought)
      trackShipped(boughtKey(id), unitMillicentsOf(before), unitMillicentsOf(draft.get(table, id)));
  }
}
