/**
 * Corrects a mistyped price in past prints and shipments too. An ordinary edit is a price change, which leaves the past
 * alone.
 */
import { z } from 'zod';
import { distinct } from '../../lib/arrays.ts';
import { accept, command, edit, notFound, refuse } from '../handler.ts';
import type { Spool } from '../model.ts';
import { boughtKey, feeKey, rateKey, settingKey, spoolKey } from '../prints/first-prices.ts';
import { centsPerKgOf, unitMillicentsOf } from '../prints/prices.ts';
import type { PriceCorrection } from '../prints/schema.ts';
import { Percent, Price, Watts } from '../quantities.ts';
import type { CommandResult } from '../results.ts';
import { FEE_STORES } from '../settings/schema.ts';
import type { Draft } from '../state/draft.ts';
import { Id, inIdOrder } from '../text.ts';

/** Each price that can be corrected, with the values that it takes. */
export const PRICES = {
  filament: Price,
  spool: Price,
  boughtPart: Price,
  hourlyRateCents: Price,
  powerWatts: Watts,
  electricityCentsPerMwh: Price,
  labourRateCents: Price,
  postageCents: Price,
  feePercent: Percent,
  feePerOrderCents: Price,
} as const;
export type PriceName = keyof typeof PRICES;

const Body = z.object({
  price: z.object(PRICES).keyof(),
  of: Id.optional().meta({
    description:
      "The ID of the filament, spool or bought part, or for a fee the kind of store. For `hourlyRateCents` or `powerWatts`, a printer's ID corrects that printer's own rate. Omit it for a shop setting.",
  }),
  wrong: z.number().meta({ description: 'The mistyped price, in the unit of its field.' }),
  right: z.number(),
});
type Body = z.output<typeof Body>;
type Values = Omit<PriceCorrection, 'at'>;

function addCorrection(draft: Draft, id: string, values: Values): void {
  const { corrections = [] } = draft.get('priceCorrections', id) ?? {};
  draft.put('priceCorrections', { id, corrections: [...corrections, { at: draft.at, ...values }] });
}

/** Converts the wrong and the right price to the unit in which prints or shipments store it. */
const converted = ({ wrong, right }: Body, convert: (value: number) => number | null): Values => ({
  wrong: convert(wrong) ?? 0,
  right: convert(right) ?? 0,
});

/** The corrected price, unless the price has been changed to something else since. */
const corrected = <T extends number | null>(current: T, { wrong, right }: Body) =>
  current === wrong ? right : current;

function correctFilament(draft: Draft, id: Id, body: Body): CommandResult {
  const filament = draft.get('filaments', id);
  if (filament === undefined) return notFound('filaments', id);
  const perKg = (spool: Spool) =>
    converted(body, (priceCents) =>
      centsPerKgOf({ ...spool, priceCents: null }, { ...filament, priceCents }),
    );
  const hasOwnPrice = (spool: Spool) =>
    spool.priceCents !== null && centsPerKgOf(spool, filament) === perKg(spool).wrong;
  const spools = draft.all('spools').filter((spool) => spool.filament === id && !hasOwnPrice(spool));
  for (const spool of spools.toArray().sort(inIdOrder))
    addCorrection(draft, spoolKey(spool.id), perKg(spool));
  return edit(draft, 'filaments', id, { priceCents: corrected(filament.priceCents, body) });
}

function correctSpool(draft: Draft, id: Id, body: Body): CommandResult {
  const spool = draft.get('spools', id);
  if (spool === undefined) return notFound('spools', id);
  const filament = draft.get('filaments', spool.filament);
  const perKg = converted(body, (priceCents) => centsPerKgOf({ ...spool, priceCents }, filament));
  addCorrection(draft, spoolKey(id), perKg);
  return edit(draft, 'spools', id, { priceCents: corrected(spool.priceCents, body) });
}

function correctBoughtPart(draft: Draft, id: Id, body: Body): CommandResult {
  const part = draft.get('parts', id);
  if (part === undefined) return notFound('parts', id);
  const { bought, name } = part;
  if (bought === null) return refuse({ code: 'printedPart', params: { name } });
  const perPiece = converted(body, (priceCents) =>
    unitMillicentsOf({ ...part, bought: { ...bought, priceCents } }),
  );
  addCorrection(draft, boughtKey(id), perPiece);
  return edit(draft, 'parts', id, { bought: { ...bought, priceCents: corrected(bought.priceCents, body) } });
}

function correctPrinter(draft: Draft, id: Id, name: 'hourlyRateCents' | 'powerWatts', body: Body) {
  const printer = draft.get('printers', id);
  if (printer === undefined) return notFound('printers', id);
  addCorrection(draft, rateKey(name, id), converted(body, Number));
  return edit(draft, 'printers', id, { [name]: corrected(printer[name], body) });
}

type SettingName = PriceName & keyof Draft['settings'];

/** Corrects one of the shop's rates. A printer that has the wrong value as its own rate is left alone. */
function correctSetting(draft: Draft, name: SettingName, body: Body): CommandResult {
  const keys =
    name === 'labourRateCents' || name === 'postageCents'
      ? [settingKey(name)]
      : [...draft.all('printers')]
          .filter((printer) => name === 'electricityCentsPerMwh' || printer[name] !== body.wrong)
          .sort(inIdOrder)
          .map(({ id }) => rateKey(name, id));
  for (const key of keys) addCorrection(draft, key, converted(body, Number));
  draft.put('settings', { ...draft.settings, [name]: corrected(draft.settings[name], body) });
  return accept(draft.settings.id);
}

/**
 * Corrects a store's percentage or its fee per order. A shipment stores only their sum, so the correction is
 * tried with both the first and the current value of the other one.
 */
function correctFee(draft: Draft, store: string, name: 'percent' | 'perOrderCents', body: Body) {
  const { settings } = draft;
  const other = name === 'percent' ? 'perOrderCents' : 'percent';
  const terms = [
    draft.get('firstPrices', feeKey(store, other))?.value,
    settings.storeFees.find((fee) => fee.store === store)?.[other],
  ];
  for (const otherTerm of distinct(terms.filter((term) => term !== undefined)))
    addCorrection(draft, feeKey(store), { ...converted(body, Number), fee: { name, otherTerm } });
  const storeFees = settings.storeFees.map((fee) =>
    fee.store === store ? { ...fee, [name]: corrected(fee[name], body) } : fee,
  );
  draft.put('settings', { ...settings, storeFees });
  return accept(settings.id);
}

/** Returns what is wrong with the body's `of`, or null. */
function checkSubject({ price, of }: Body): string | null {
  if (price === 'feePercent' || price === 'feePerOrderCents')
    return FEE_STORES.some((store) => store === of) ? null : `must be one of ${FEE_STORES.join(', ')}`;
  if (price === 'filament' || price === 'spool' || price === 'boughtPart')
    return of === undefined ? 'is required for this price' : null;
  const canNamePrinter = price === 'hourlyRateCents' || price === 'powerWatts';
  return of === undefined || canNamePrinter ? null : 'must be left out for this price';
}

function checkBody(body: Body, context: z.RefinementCtx): void {
  const problems = {
    of: checkSubject(body),
    wrong: PRICES[body.price].safeParse(body.wrong).error?.issues[0]?.message,
    right:
      body.right === body.wrong
        ? 'must differ from wrong'
        : PRICES[body.price].safeParse(body.right).error?.issues[0]?.message,
  };
  for (const [field, message] of Object.entries(problems))
    if (message) context.addIssue({ code: 'custom', path: [field], message });
}

export const correctPrice = command(
  {
    permission: 'settings.manage',
    summary:
      "Correct a mistyped price in every print and shipment that used it, and in the price's field if that still has it.",
    batchable: false,
  },
  Body.superRefine(checkBody),
  (draft, body) => {
    const { price, of } = body;
    switch (price) {
      case 'filament':
        return correctFilament(draft, of ?? '', body);
      case 'spool':
        return correctSpool(draft, of ?? '', body);
      case 'boughtPart':
        return correctBoughtPart(draft, of ?? '', body);
      case 'feePercent':
        return correctFee(draft, of ?? '', 'percent', body);
      case 'feePerOrderCents':
        return correctFee(draft, of ?? '', 'perOrderCents', body);
      case 'hourlyRateCents':
      case 'powerWatts':
        return of === undefined ? correctSetting(draft, price, body) : correctPrinter(draft, of, price, body);
      case 'electricityCentsPerMwh':
      case 'labourRateCents':
      case 'postageCents':
        return correctSetting(draft, price, body);
    }
  },
);
