import { useWatch } from 'react-hook-form';
import type { Order } from '#shared/domain/orders/schema.ts';
import { countOf } from '#shared/domain/parts/stock.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { SelectField } from '../../components/forms/fields.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { BadPartsFields } from '../jobs/forms/parts-forms.tsx';
import { formatItem } from '../shipping/quantities.tsx';

type OrderProps = Readonly<{ order: Order }>;

const setAsideOf = ({ items }: Order, item: number) => countOf(items[item]?.allocated ?? []);

/** Scraps bad parts that are set aside for an order. Those that have been shipped are a return. */
export function RejectOrderParts({ order }: OrderProps) {
  const { t } = useTranslator();
  const { orderReject } = useSchemas();
  const first = order.items.findIndex(({ allocated }) => allocated.length > 0);
  const schema = orderReject.superRefine(({ item, parts }, context) => {
    const maximum = setAsideOf(order, item);
    if (parts > maximum)
      context.addIssue({ code: 'too_big', origin: 'number', maximum, inclusive: true, path: ['badParts'] });
  });
  return (
    <CommandForm
      title={t('orderScreens.reject.title', { name: order.customer })}
      description={t('orderScreens.reject.description')}
      submit={t('parts.reject.submit')}
      schema={schema}
      defaults={{ badParts: '1', reason: '', item: String(Math.max(0, first)) }}
      command={(body) => ({ type: 'order.reject', id: order.id, ...body })}
    >
      <Fields order={order} />
    </CommandForm>
  );
}

function Fields({ order }: OrderProps) {
  const translator = useTranslator();
  const chosen = Number(useWatch({ name: 'item' }));
  const offered = [...order.items.entries()].filter(([, { allocated }]) => allocated.length > 0);
  return (
    <>
      {offered.length > 1 && (
        <SelectField name="item" label={translator.t('orderScreens.item')}>
          {offered.map(([position, item]) => (
            <option key={position} value={position}>
              {formatItem(translator, order, item)}
            </option>
          ))}
        </SelectField>
      )}
      <BadPartsFields of={setAsideOf(order, chosen)} />
    </>
  );
}
