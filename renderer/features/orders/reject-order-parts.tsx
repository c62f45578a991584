import { useWatch } from 'react-hook-form';
import { formatMadeOf } from '#shared/contract/blocker-messages.ts';
import { goodPartsOf, type Order } from '#shared/domain/orders/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { SelectField } from '../../components/forms/fields.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { BadPartsFields } from '../jobs/forms/parts-forms.tsx';

type OrderProps = Readonly<{ order: Order }>;

/** Takes bad parts back from an order, such as those that its customer has returned. */
export function RejectOrderParts({ order }: OrderProps) {
  const { t } = useTranslator();
  const { orderReject } = useSchemas();
  const first = order.items.findIndex((item) => goodPartsOf(item) > 0);
  return (
    <CommandForm
      title={t('orderScreens.reject.title', { name: order.customer })}
      description={t('orderScreens.reject.description')}
      submit={t('parts.reject.submit')}
      schema={orderReject}
      defaults={{ badParts: '1', reason: '', item: String(Math.max(0, first)) }}
      command={(body) => ({ type: 'order.reject', id: order.id, ...body })}
    >
      <Fields order={order} />
    </CommandForm>
  );
}

function Fields({ order: { items } }: OrderProps) {
  const translator = useTranslator();
  const { t } = translator;
  const chosen = items[Number(useWatch({ name: 'item' }))];
  const held = [...items.entries()].filter(([, item]) => goodPartsOf(item) > 0);
  return (
    <>
      {held.length > 1 && (
        <SelectField name="item" label={t('orderScreens.item')}>
          {held.map(([position, item]) => (
            <option key={position} value={position}>
              {joinFacts(
                item.name,
                formatMadeOf(translator, item.allocated[0] ?? { material: null, colours: [] }),
              )}
            </option>
          ))}
        </SelectField>
      )}
      <BadPartsFields of={chosen ? goodPartsOf(chosen) : 0} />
    </>
  );
}
