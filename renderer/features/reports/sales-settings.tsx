/** The part of the cost settings that only a shop with orders or products needs. */
import { Fragment } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Shop } from '#shared/domain/model.ts';
import { storeOf } from '#shared/domain/orders/charges.ts';
import { Percent, Price } from '#shared/domain/quantities.ts';
import { FEE_STORES, type Settings, settingsOf } from '#shared/domain/settings/schema.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { formatNumberInput, formatPriceInput } from '../../components/forms/format-input.ts';
import { MoreFields } from '../../components/forms/more-fields.tsx';
import {
  amount,
  blankAsNull,
  type DecimalSeparator,
  MONEY,
  WHOLE,
} from '../../components/forms/parse-input.ts';
import { BoughtPartFields } from '../buying/product-parts.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

export const STORE_NAMES = { shopify: 'Shopify', etsy: 'Etsy', woocommerce: 'WooCommerce' };

export function salesShape(decimal: DecimalSeparator) {
  const percent = amount(Percent, WHOLE, decimal);
  const price = blankAsNull(amount(Price, MONEY, decimal));
  return {
    labourRateCents: price,
    postageCents: price,
    taxPercent: percent,
    shopifyPercent: blankAsNull(percent),
    shopifyPerOrder: price,
    etsyPercent: blankAsNull(percent),
    etsyPerOrder: price,
    woocommercePercent: blankAsNull(percent),
    woocommercePerOrder: price,
  };
}

export function salesValues(settings: Settings, decimal: DecimalSeparator) {
  const { labourRateCents, postageCents, taxPercent, storeFees } = settings;
  const fees = FEE_STORES.flatMap((store) => {
    const fee = storeFees.find((candidate) => candidate.store === store);
    return [
      [`${store}Percent`, fee ? formatNumberInput(fee.percent, decimal, 1) : ''],
      [`${store}PerOrder`, formatPriceInput(fee?.perOrderCents ?? null, decimal)],
    ] as const;
  });
  return {
    labourRateCents: formatPriceInput(labourRateCents, decimal),
    postageCents: formatPriceInput(postageCents, decimal),
    taxPercent: formatNumberInput(taxPercent, decimal, 1),
    ...Object.fromEntries(fees),
  };
}

/** The setting `storeFees`, if the form has changed it. */
export function changedFees(body: Readonly<Record<string, unknown>>, changed: (field: string) => boolean) {
  if (!FEE_STORES.some((store) => changed(`${store}Percent`) || changed(`${store}PerOrder`))) return {};
  const storeFees = FEE_STORES.flatMap((store) => {
    const percent = body[`${store}Percent`];
    const perOrder = body[`${store}PerOrder`];
    return percent === null && perOrder === null
      ? []
      : { store, percent: Number(percent), perOrderCents: Number(perOrder) };
  });
  return { storeFees };
}

type FeeStore = (typeof FEE_STORES)[number];

const sellsThrough = (shop: Shop, store: FeeStore): boolean =>
  shop.stores.values().some(({ kind }) => kind === store) ||
  settingsOf(shop).storeFees.some((fee) => fee.store === store) ||
  shop.orders.values().some((order) => storeOf(order) === store);

export function SalesFields() {
  const { t } = useTranslator();
  const sells = useReplica(({ tables }) => tables.orders.size + tables.products.size > 0);
  const used = useReplica(
    useShallow(({ tables }) => FEE_STORES.filter((store) => sellsThrough(tables, store))),
  );
  const others = FEE_STORES.filter((store) => !used.includes(store));
  const field = { width: 3, numeric: true, placeholder: t('forms.unknown') } as const;
  if (!sells) return null;
  return (
    <>
      <TextField {...field} name="labourRateCents" label={t('sales.fields.labourRateCents')} />
      <TextField name="taxPercent" label={t('sales.fields.taxPercent')} width={3} numeric />
      <TextField
        {...field}
        name="postageCents"
        label={t('reports.settings.postage')}
        hint={t('reports.settings.postageHint')}
      />
      <BoughtPartFields label={t('reports.settings.packaging')} hint={t('reports.settings.packagingHint')} />
      <FeeFields stores={used} />
      {others.length > 0 && (
        <MoreFields
          label={t(used.length > 0 ? 'sales.fields.otherFees' : 'sales.fields.feeCents')}
          names={others.flatMap((store) => [`${store}Percent`, `${store}PerOrder`])}
        >
          <FeeFields stores={others} />
        </MoreFields>
      )}
    </>
  );
}

function FeeFields({ stores }: Readonly<{ stores: readonly FeeStore[] }>) {
  const { t } = useTranslator();
  const field = { width: 3, numeric: true, placeholder: t('forms.unknown') } as const;
  return stores.map((store) => (
    <Fragment key={store}>
      <TextField
        {...field}
        name={`${store}Percent`}
        label={t('sales.fields.feePercent', { store: STORE_NAMES[store] })}
      />
      <TextField
        {...field}
        name={`${store}PerOrder`}
        label={t('sales.fields.feePerOrder', { store: STORE_NAMES[store] })}
      />
    </Fragment>
  ));
}
