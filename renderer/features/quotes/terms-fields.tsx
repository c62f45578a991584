import { storeOf } from '#shared/domain/orders/charges.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { Allowed } from '../../components/allowed.tsx';
import { DeadlineField, TextAreaField, TextField } from '../../components/forms/fields.tsx';
import { MoreFields } from '../../components/forms/more-fields.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSetting } from '../../store/replica/replica-store.ts';
import { useLineDiscounts } from '../orders/form/use-line-discounts.ts';
import { useWorkKeys, WorkRows } from '../orders/form/work-rows.tsx';
import { workFields } from '../orders/form/work.ts';

const NAMES = [
  'setupCents',
  'discountCents',
  'taxPercent',
  'leadDays',
  'expiresAt',
  'shippingCents',
  'feeCents',
  'terms',
] as const;

/** The order form's amounts besides its unit prices: fees and discounts, and a quote's terms, or else what the store kept. */
export function TermsFields({ order }: Readonly<{ order: Order | undefined }>) {
  const { t, number } = useTranslator();
  const taxPercent = useShopSetting('taxPercent');
  const workKeys = useWorkKeys();
  // A store's order earns what was paid there.
  const takesWork = order === undefined || workKeys.length > 0 || (order.source === null && !storeOf(order));
  const discounts = useLineDiscounts(order);
  const field = (name: Exclude<(typeof NAMES)[number], 'terms'>, placeholder = '') => (
    <TextField name={name} label={t(`sales.fields.${name}`)} placeholder={placeholder} width={3} numeric />
  );
  return (
    <Allowed needs="jobs.manage">
      <MoreFields
        label={t('sales.fields.title')}
        names={[...NAMES, ...workFields(workKeys), ...discounts.map(({ name }) => name)]}
      >
        {takesWork && <WorkRows />}
        {field('setupCents')}
        {field('shippingCents')}
        {field('discountCents')}
        {order === undefined || order.state === 'quote' ? (
          <>
            {field('taxPercent', number(order ? 0 : taxPercent))}
            {field('leadDays', t('sales.fields.estimated'))}
            <DeadlineField name="expiresAt" label={t('sales.fields.expiresAt')} width={3} />
          </>
        ) : (
          field('feeCents', t('sales.fields.usualFees'))
        )}
        {discounts.map((discount) => (
          <TextField key={discount.name} {...discount} width={3} numeric />
        ))}
        {order?.state === 'quote' && <TextAreaField name="terms" label={t('sales.quote.terms')} />}
      </MoreFields>
    </Allowed>
  );
}
