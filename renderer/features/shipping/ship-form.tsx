import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { readyParcel } from '#shared/domain/orders/parcel.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { ChoiceField } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSetting, useTable } from '../../store/replica/replica-store.ts';
import { BoughtPartFields, useBoughtSchema, useBoughtValues } from '../buying/product-parts.tsx';
import { PostageFields, postageSchema } from './postage-form.tsx';
import { formatItem, formatLine, QuantityFields, quantitiesSchema } from './quantities.tsx';
import { useHandsOver } from './use-hands-over.ts';

const WAYS = ['shipped', 'handedOver'] as const;

/** A field for each line that has units ready, and for each replacement that is. */
function rowsFor(translator: Translator, order: Order) {
  const parcel = readyParcel(order);
  const units = new Map(parcel.lines.map((row) => [row.line, row.units]));
  const parts = new Map(parcel.replacements.map((row) => [row.item, row.parts]));
  const lines = order.lines.map((line) => ({
    line: line.id,
    field: `line${line.id}`,
    label: formatLine(line),
    most: units.get(line.id) ?? 0,
  }));
  const replacements = order.items.map((item, position) => ({
    item: position,
    field: `item${position}`,
    label: translator.t('shipping.replacement', { name: formatItem(translator, order, item) }),
    most: parts.get(position) ?? 0,
  }));
  return {
    lines: lines.filter(({ most }) => most > 0),
    replacements: replacements.filter(({ most }) => most > 0),
  };
}

/** Ships some or all of what was ready when it opened. */
export function ShipForm({ order }: Readonly<{ order: Order }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { decimal } = useSchemas();
  const [{ lines, replacements }] = useState(() => rowsFor(translator, order));
  const rows = [...lines, ...replacements];
  const parts = useTable('parts');
  const packaging = useShopSetting('packaging').filter(({ part }) => !parts.get(part)?.bought?.retired);
  const usualParcel = { ...useBoughtValues(packaging), postageCents: '', trackingNumber: '' };
  const fields = postageSchema(decimal)
    .extend({ way: z.enum(WAYS) })
    .and(quantitiesSchema(rows, decimal))
    .and(useBoughtSchema());
  // A typo in a hidden field must not hold up the form.
  const schema = z.preprocess(
    (values: Values) => (values.way === 'handedOver' ? { ...values, ...usualParcel } : values),
    fields,
  );
  return (
    <CommandForm
      title={t('shipping.ship.title', { name: order.customer })}
      description={
        rows.length > 0 ? t('shipping.ship.description') : t('refusals.nothingToShip', { order: order.id })
      }
      submit={<SubmitLabel />}
      isBlocked={() => rows.length === 0}
      schema={schema}
      defaults={{
        ...Object.fromEntries(rows.map(({ field, most }) => [field, String(most)])),
        ...usualParcel,
        way: useHandsOver(order) ? 'handedOver' : 'shipped',
      }}
      command={({ counts, way, boughtParts, ...postage }) => ({
        type: 'order.ship',
        id: order.id,
        lines: lines
          .map(({ line, field }) => ({ line, units: counts[field] ?? 0 }))
          .filter(({ units }) => units > 0),
        replacements: replacements
          .map(({ item, field }) => ({ item, parts: counts[field] ?? 0 }))
          .filter((row) => row.parts > 0),
        handedOver: way === 'handedOver',
        ...(way === 'shipped' && { ...postage, packaging: boughtParts }),
      })}
    >
      <QuantityFields rows={rows} />
      <ChoiceField
        name="way"
        label={t('shipping.ship.how')}
        choices={WAYS.map((value) => ({ value, label: t(`shipping.${value}`) }))}
      />
      <ParcelFields />
    </CommandForm>
  );
}

const useIsHandedOver = () => useWatch({ name: 'way' }) === 'handedOver';

function SubmitLabel() {
  const { t } = useTranslator();
  return t(useIsHandedOver() ? 'shipping.markHandedOver' : 'shipping.markShipped');
}

function ParcelFields() {
  const { t } = useTranslator();
  if (useIsHandedOver()) return null;
  return (
    <>
      <PostageFields />
      <BoughtPartFields label={t('shipping.ship.packaging')} hint={t('shipping.ship.packagingHint')} />
    </>
  );
}
