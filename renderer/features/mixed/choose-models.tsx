import { useState } from 'react';
import { z } from 'zod';
import type { LibraryFile } from '#shared/domain/model.ts';
import { textsFor } from '#shared/domain/orders/own-parts.ts';
import { MAX_MIXED_OBJECTS } from '#shared/domain/parts/schema.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { CheckboxField } from '../../components/forms/fields.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { waitingIn } from './download-plate.tsx';

/** Asks which of the waiting models a sliced file makes, if its slicer has not named them. */
export function ChooseModels({ file }: Readonly<{ file: LibraryFile }>) {
  const { t } = useTranslator();
  const [models] = useState(() =>
    waitingIn(useReplica.getState().tables)
      .slice(0, MAX_MIXED_OBJECTS)
      .map((model) => ({ ...model, field: `${model.order.id}_${model.part.id}`.replace(/\W/g, '_') })),
  );
  const ticked = (values: Partial<Record<string, string>>) =>
    models.filter(({ field }) => values[field] === 'yes');
  return (
    <CommandForm
      title={t('mixed.returned.title', { name: file.name })}
      description={t('mixed.returned.none')}
      submit={t('mixed.returned.submit')}
      isBlocked={(values) => ticked(values).length === 0}
      schema={z.record(z.string(), z.string())}
      defaults={Object.fromEntries(models.map(({ field }) => [field, '']))}
      command={(values) => ({
        type: 'file.mix',
        id: file.id,
        parts: ticked(values).map(({ part, quantity }) => ({ part: part.id, quantity })),
      })}
    >
      {models.map(({ field, order, part, quantity }) => (
        <CheckboxField
          key={field}
          name={field}
          label={`${quantity} × ${textsFor(order, part.id).join(', ') || part.name} · ${order.customer}`}
        />
      ))}
    </CommandForm>
  );
}
