import type { ReactNode } from 'react';
import { PLATES } from '#shared/domain/machines/plates.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { priorityOptions, formatPriority } from '../../../lib/format-job.ts';
import { DeadlineField, SelectField, SuggestField, TextField } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';
import { CustomerField } from '../../orders/customer-field.tsx';
import { PrinterOptions } from './record-options.tsx';

const MORE_FIELDS = ['id', 'nozzleUm', 'plate', 'tags', 'widthMm', 'depthMm', 'heightMm'];

/**
 * Printer, schedule and customer, with the printer requirements collapsed.
 * @param priority the job's current priority
 * @param children further fields for the collapsed section
 */
export function OrderFields({ priority, children }: Readonly<{ priority: number; children?: ReactNode }>) {
  const { t } = useTranslator();
  return (
    <>
      <SelectField name="printer" label={t('forms.fields.printer')} width={4}>
        <PrinterOptions none={t('forms.choose.anyThatFits')} />
      </SelectField>
      <TextField
        name="estimateSeconds"
        label={t('forms.fields.estimate')}
        width={2}
        placeholder={t('forms.example', { example: '2:30' })}
        numeric
      />
      <DeadlineField name="dueAt" label={t('forms.fields.due')} width={4} />
      <PriorityField priority={priority} />
      <CustomerField width={3} />
      <TextField name="note" label={t('forms.fields.note')} width={3} />
      <MoreFields names={MORE_FIELDS}>
        <TextField
          name="nozzleUm"
          label={t('forms.fields.nozzle')}
          width={2}
          placeholder={t('forms.any')}
          numeric
        />
        <SuggestField
          name="plate"
          suggestions={PLATES}
          label={t('forms.fields.plate')}
          width={2}
          placeholder={t('forms.any')}
        />
        <TextField
          name="tags"
          label={t('forms.fields.tags')}
          width={2}
          placeholder={t('forms.job.tagsExample')}
        />
        <TextField
          name="widthMm"
          label={t('forms.fields.width')}
          width={2}
          placeholder={t('forms.any')}
          numeric
        />
        <TextField
          name="depthMm"
          label={t('forms.fields.depth')}
          width={2}
          placeholder={t('forms.any')}
          numeric
        />
        <TextField
          name="heightMm"
          label={t('forms.fields.height')}
          width={2}
          placeholder={t('forms.any')}
          numeric
        />
        {children}
      </MoreFields>
    </>
  );
}

/** @param priority the record's current priority, above which only a manager may go */
export function PriorityField({ priority }: Readonly<{ priority: number }>) {
  const translator = useTranslator();
  const { t } = translator;
  const priorities = priorityOptions(priority);
  return (
    <SelectField name="priority" label={t('forms.fields.priority')} width={2}>
      {priorities.map((option) => (
        <option key={option} value={String(option)}>
          {formatPriority(translator, option)}
        </option>
      ))}
    </SelectField>
  );
}
