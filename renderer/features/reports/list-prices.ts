import { productName } from '#shared/contract/refusal-messages.ts';
import type { PriceName } from '#shared/domain/costing/correct-price.ts';
import type { Shop } from '#shared/domain/model.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { compareNatural } from '#shared/lib/strings.ts';
import { STORE_NAMES } from './sales-settings.tsx';

export type ListedPrice = Readonly<{
  group: 'shop' | 'filaments' | 'boughtParts' | 'printers' | 'spools';
  name: string;
  price: PriceName;
  of?: string;
  value: number;
}>;

type Candidate = Omit<ListedPrice, 'group' | 'value'> & Readonly<{ value: number | null }>;

const setIn = (group: ListedPrice['group'], candidates: Iterable<Candidate>): ListedPrice[] =>
  [...candidates].flatMap(({ value, ...rest }) => (value === null ? [] : { group, value, ...rest }));

const byName = (a: ListedPrice, b: ListedPrice) => compareNatural(a.name, b.name);

/** Every price that is set. */
export function listPrices({ t, printerName }: Translator, shop: Shop): ListedPrice[] {
  const settings = settingsOf(shop);
  const names = {
    hourlyRateCents: t('forms.fields.hourlyRateCents'),
    powerWatts: t('forms.fields.powerWatts'),
    electricityCentsPerMwh: t('reports.settings.electricity'),
    labourRateCents: t('sales.fields.labourRateCents'),
    postageCents: t('reports.settings.postage'),
  };
  const ofShop = (Object.keys(names) as (keyof typeof names)[]).map((price) => ({
    name: names[price],
    price,
    value: settings[price],
  }));
  const fees = settings.storeFees.flatMap(({ store: of, percent, perOrderCents }): Candidate[] => {
    const store = STORE_NAMES[of];
    return [
      { name: t('sales.fields.feePercent', { store }), price: 'feePercent', of, value: percent },
      { name: t('sales.fields.feePerOrder', { store }), price: 'feePerOrderCents', of, value: perOrderCents },
    ];
  });
  const filaments = shop.filaments.values().map((filament): Candidate => {
    return { name: productName(filament), price: 'filament', of: filament.id, value: filament.priceCents };
  });
  const bought = shop.parts.values().map(({ id, name, bought: part }): Candidate => {
    return { name, price: 'boughtPart', of: id, value: part?.priceCents ?? null };
  });
  const printers = shop.printers.values().flatMap((printer) =>
    (['hourlyRateCents', 'powerWatts'] as const).map((price) => ({
      name: `${printerName(printer.id)}: ${names[price]}`,
      price,
      of: printer.id,
      value: printer[price],
    })),
  );
  const spools = shop.spools.values().map(({ id, filament: filamentId, priceCents }): Candidate => {
    const filament = shop.filaments.get(filamentId);
    return {
      name: filament ? `${productName(filament)} (${id})` : id,
      price: 'spool',
      of: id,
      value: priceCents,
    };
  });
  return [
    ...setIn('shop', [...ofShop, ...fees]),
    ...setIn('filaments', filaments).sort(byName),
    ...setIn('boughtParts', bought).sort(byName),
    ...setIn('printers', printers).sort(byName),
    ...setIn('spools', spools).sort(byName),
  ];
}
