import { z } from 'zod';
import { Copies } from '#shared/domain/quantities.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { amount, WHOLE } from '../../components/forms/parse-input.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** The dialog that repeats a job. It takes what it shows as parameters, because the replica has no archived jobs. */
export function RepeatJob({ id, name, copies }: Readonly<{ id: string; name: string; copies: number }>) {
  const { t, number } = useTranslator();
  const { decimal } = useSchemas();
  return (
    <CommandForm
      title={t('jobs.again')}
      description={name}
      submit={t('tasks.repeat.submit')}
      schema={z.object({ copies: amount(Copies, WHOLE, decimal) })}
      defaults={{ copies: '1' }}
      command={(body) => ({ type: 'job.repeat', job: id, ...body })}
    >
      <TextField
        name="copies"
        label={t('forms.fields.copies')}
        hint={copies > 1 ? t('tasks.repeat.before', { copies: number(copies) }) : undefined}
        width={3}
        numeric
      />
    </CommandForm>
  );
}
