import type { ReactNode } from 'react';
import { useFormContext } from 'react-hook-form';
import { BED_SURFACES } from '#shared/domain/machines/bed-surfaces.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { priorityOptions, formatPriority } from '../../../lib/format-job.ts';
import { DeadlineField, SelectField, SuggestField, TextField } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';
import { CustomerField } from '../../orders/customer-field.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { type FixedMaterials, RareMaterialFields, useRareMaterialFields } from './material-fields.tsx';
import { ModelField, useFormPlate } from './part-fields.tsx';
import { PartsField } from './parts-forms.tsx';
import { PrinterOptions } from './record-options.tsx';

const MORE_FIELDS = [
  'printer',
  'estimateSeconds',
  'customer',
  'priority',
  'note',
  'printerModel',
  'nozzleUm',
  'plate',
  'tags',
  'widthMm',
  'depthMm',
  'heightMm',
  'id',
];

type OrderFieldsProps = Readonly<{
  /** The job's current priority. */
  priority: number;
  /** False for a job whose quantity is set elsewhere. */
  hasQuantity?: boolean;
  /** Further fields for the collapsed section. */
  children?: ReactNode;
}> &
  FixedMaterials;

/** The due date, and collapsed below it what most jobs leave as it is. */
export function OrderFields({ priority, hasQuantity = true, fixed, children }: OrderFieldsProps) {
  const { t } = useTranslator();
  const hasPrinter = Boolean(useFormContext<Values>().formState.defaultValues?.printer);
  const isByHand = useFormPlate() === undefined;
  const names = [...MORE_FIELDS, ...useRareMaterialFields(), ...(isByHand ? ['parts', 'partsPerPlate'] : [])];
  const printer = (
    <SelectField name="printer" label={t('forms.fields.printer')}>
      <PrinterOptions none={t('forms.choose.anyThatFits')} />
    </SelectField>
  );
  return (
    <>
      <DeadlineField name="dueAt" label={t('forms.fields.due')} width={4} />
      {hasPrinter && printer}
      <MoreFields names={names.filter((name) => name !== 'printer' || !hasPrinter)}>
        <CustomerField width={4} />
        <PriorityField priority={priority} />
        <TextField name="note" label={t('forms.fields.note')} />
        {!hasPrinter && printer}
        <RareMaterialFields fixed={fixed} />
        {isByHand && hasQuantity && (
          <>
            <PartsField />
            <TextField name="partsPerPlate" label={t('forms.fields.partsPerPlate')} width={3} numeric />
          </>
        )}
        <TextField
          name="estimateSeconds"
          label={t('forms.fields.estimate')}
          width={3}
          placeholder={t('forms.example', { example: '2:30' })}
          numeric
        />
        <ModelField />
        <TextField
          name="nozzleUm"
          label={t('forms.fields.nozzle')}
          width={2}
          placeholder={t('forms.any')}
          numeric
        />
        <SuggestField
          name="plate"
          suggestions={BED_SURFACES}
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
