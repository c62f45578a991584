/** What a quote says about the shop. */
import { ImagePlus, Store } from 'lucide-react';
import { useFormContext, useWatch } from 'react-hook-form';
import { settingsFields } from '#shared/domain/settings/schema.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { formSchema, formValues } from '../../components/forms/entity-form.ts';
import { TextAreaField, TextField, useFieldError } from '../../components/forms/fields.tsx';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useShopName, useShopSettings } from '../../store/replica/replica-store.ts';
import { asOneCommand } from '../files/queue-plates.ts';
import { pickFiles } from '../files/uploads/file-picker.tsx';
import { useSetValues } from '../orders/form/use-set-values.ts';
import { logoFrom } from './logo.ts';

const { businessName, shopAddress, taxNumber, logo, quoteTerms } = settingsFields;
const FIELDS = { businessName, shopAddress, taxNumber, logo, quoteTerms };

/** `quote` is the one that is being looked at. It gets the new terms too, unless it has its own or has been accepted. */
type DetailsProps = Readonly<{ quote?: string | undefined }>;

export function ShopDetailsButton({ quote }: DetailsProps) {
  const { t } = useTranslator();
  return (
    <DialogButton needs="settings.edit" dialog={{ form: 'shop.details', ...(quote && { quote }) }} returns>
      <Store size={15} />
      {t('sales.details.title')}
    </DialogButton>
  );
}

export function ShopDetailsForm({ quote: id = '' }: DetailsProps) {
  const { t } = useTranslator();
  const settings = useShopSettings();
  const shop = useShopName();
  const quote = useRecord('orders', id);
  const followsTerms = quote?.state === 'quote' && [null, settings.quoteTerms].includes(quote.terms);
  return (
    <CommandForm
      edits
      title={t('sales.details.title')}
      description={t('sales.details.summary')}
      submit={t('forms.save')}
      schema={formSchema(FIELDS, '.')}
      defaults={formValues(FIELDS, '.', settings)}
      command={(body, changed) =>
        asOneCommand([
          { type: 'settings.edit', ...pickChanged(body, changed) },
          ...(followsTerms && changed('quoteTerms')
            ? [{ type: 'order.edit' as const, id, terms: body.quoteTerms || null }]
            : []),
        ])
      }
    >
      <TextField name="businessName" label={t('sales.details.businessName')} placeholder={shop} width={3} />
      <TextField name="taxNumber" label={t('sales.details.taxNumber')} width={3} />
      <TextAreaField name="shopAddress" label={t('sales.details.shopAddress')} />
      <LogoField />
      <TextAreaField name="quoteTerms" label={t('sales.quote.terms')} hint={t('sales.details.termsHint')} />
    </CommandForm>
  );
}

function LogoField() {
  const { t } = useTranslator();
  const { setError } = useFormContext<Values>();
  const setValues = useSetValues();
  const { logo: url } = useWatch<Values>();
  const error = useFieldError('logo');
  const choose = async (file: File | undefined) => {
    const chosen = file && (await logoFrom(file));
    if (chosen === null) setError('logo', { message: t('sales.details.notPicture') });
    else if (chosen) setValues(() => ({ logo: chosen }));
  };
  return (
    <div className="logo-field">
      {url && <img src={url} alt={t('sales.details.logo')} />}
      <button
        type="button"
        className="button"
        onClick={() => pickFiles('image/*', ([file]) => void choose(file))}
      >
        <ImagePlus size={15} />
        {t('sales.details.chooseLogo')}
      </button>
      {url && (
        <button type="button" className="button quiet" onClick={() => setValues(() => ({ logo: '' }))}>
          {t('sales.details.removeLogo')}
        </button>
      )}
      {error && (
        <p role="alert" className="field-error">
          {error}
        </p>
      )}
    </div>
  );
}
