import { z } from 'zod';
import type { Order } from '#shared/domain/orders/schema.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { ChoiceField } from '../../components/forms/fields.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { runningPlatesOf } from './running-plates.ts';

const CHOICES = ['finish', 'stop'] as const;
const schema = z.object({ prints: z.enum(CHOICES) });

export function CancelOrder({ order }: Readonly<{ order: Order }>) {
  const { t, andList, printerName } = useTranslator();
  const { id, customer, shipments } = order;
  const plates = runningPlatesOf(
    { jobs: useTable('jobs'), prints: useTable('prints'), orders: useTable('orders') },
    order,
  );
  const shared = plates.filter(({ others }) => others.length > 0);
  const count = plates.length - shared.length;
  const description = [
    t('orderScreens.cancel.description'),
    ...(shipments.length > 0 ? [t('orderScreens.cancel.shipped')] : []),
    ...shared.map(({ print, others }) =>
      t('orderScreens.cancel.shared', {
        printer: printerName(print.printer),
        names: andList([
          ...new Set(
            others.map((job) => (job.order === null ? t('orderScreens.cancel.forStock') : job.customer)),
          ),
        ]),
      }),
    ),
  ];
  return (
    <CommandForm
      title={t('orderScreens.cancel.title', { order: id, customer })}
      description={description.join(' ')}
      submit={t('orderScreens.cancel.submit')}
      danger
      schema={schema}
      defaults={{ prints: 'finish' }}
      command={({ prints }) => ({ type: 'order.cancel', id, stopPrints: count > 0 && prints === 'stop' })}
    >
      {count > 0 ? (
        <ChoiceField
          name="prints"
          label={t('orderScreens.cancel.running', { count })}
          choices={CHOICES.map((value) => ({ value, label: t(`orderScreens.cancel.${value}`) }))}
        />
      ) : undefined}
    </CommandForm>
  );
}
