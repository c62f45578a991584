import { z } from 'zod';
import type { Order } from '#shared/domain/orders/schema.ts';
import { Note } from '#shared/domain/text.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';

const DeclineForm = z.object({ declineReason: Note });

export function DeclineOrder({ order: { id, customer } }: Readonly<{ order: Order }>) {
  const { t } = useTranslator();
  return (
    <CommandForm
      title={t('slicing.decline.title', { name: customer })}
      description={t('slicing.decline.description')}
      submit={t('slicing.decline.submit')}
      danger
      schema={DeclineForm}
      defaults={{ declineReason: '' }}
      command={({ declineReason }) => ({ type: 'order.cancel', id, declineReason })}
    >
      <TextField name="declineReason" label={t('account.approval.reason')} />
    </CommandForm>
  );
}
