import type { Order } from '#shared/domain/orders/schema.ts';
import { Allowed } from '../../components/allowed.tsx';
import { DeadlineField, TextField } from '../../components/forms/fields.tsx';
import { MoreFields } from '../../components/forms/more-fields.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSetting } from '../../store/replica/replica-store.ts';
import { useLineDiscounts } from '../orders/form/use-line-discounts.ts';

const NAMES = [
  'setupCents',
  'discountCents',
  'taxPercent',
  'leadDays',
  'expiresAt',
  'shippingCents',
  'feeCents',
] as const;

/** The order form's amounts besides its unit prices: fees and discounts, and a quote's terms, or else what the store kept. */
export function TermsFields({ order }: Readonly<{ order: Order | undefined }>) {
  const { t, number } = useTranslator();
  const taxPercent = useShopSetting('taxPercent');
  const discounts = useLineDiscounts(order);
  const field = (name: (typeof NAMES)[number], placeholder = '') => (
    <TextField name={name} label={t(`sales.fields.${name}`)} placeholder={placeholder} width={3} numeric />
  );
  return (
    <Allowed needs="jobs.manage">
      <MoreFields label={t('sales.fields.title')} names={[...NAMES, ...discounts.map(({ name }) => name)]}>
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
      </MoreFields>
    </Allowed>
  );
}
