import { z } from 'zod';
import type { Printer } from '#shared/domain/model.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { SelectField } from '../../../components/forms/fields.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';

const DAYS = { month: 30, year: 365, all: 3_650 };
const PERIODS = ['month', 'year', 'all'] as const;
const ImportForm = z.object({ period: z.enum(PERIODS) });

/** Asks for the prints that a printer remembers from before it was connected. */
export function ImportHistory({ printer: { id } }: Readonly<{ printer: Printer }>) {
  const { t } = useTranslator();
  return (
    <CommandForm
      title={t('history.import.title', { printer: id })}
      description={t('history.import.description')}
      submit={t('history.import.submit')}
      schema={ImportForm}
      defaults={{ period: 'month' }}
      command={({ period }) => ({ type: 'printer.importHistory', id, days: DAYS[period] })}
    >
      <SelectField name="period" label={t('reports.period')}>
        {PERIODS.map((period) => (
          <option key={period} value={period}>
            {t(`history.import.periods.${period}`)}
          </option>
        ))}
      </SelectField>
    </CommandForm>
  );
}
