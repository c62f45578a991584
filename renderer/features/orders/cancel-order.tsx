import { z } from 'zod';
import type { Order } from '#shared/domain/orders/schema.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { ChoiceField } from '../../components/forms/fields.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { runningPrintsOf } from './selectors.ts';
import { useProgress } from './use-progress.ts';

const CHOICES = ['finish', 'stop'] as const;
const schema = z.object({ prints: z.enum(CHOICES) });

export function CancelOrder({ order }: Readonly<{ order: Order }>) {
  const { t } = useTranslator();
  const { id, customer } = order;
  const count = runningPrintsOf(useProgress(order));
  return (
    <CommandForm
      title={t('orderScreens.cancel.title', { id, customer })}
      description={t('orderScreens.cancel.description')}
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
