import { useWatch } from 'react-hook-form';
import { SpoolBar } from '../../filament/spool-bar.tsx';
import { SpoolLabel } from '../../filament/spool-label.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { freeMg } from '../../filament/selectors.ts';
import { priorityOptions, formatPriority } from '../../../lib/format-job.ts';
import { DeadlineField, SelectField, TextField } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';
import { ColourOptions, MaterialOptions, PrinterOptions, SpoolOptions } from './record-options.tsx';

const useValue = (name: string): string => useWatch<Record<string, string>>({ name });

/** Printer and spool selectors. Either can be left as "any compatible". */
export function SourceFields() {
  const { t } = useTranslator();
  const spool = useValue('spool');
  return (
    <>
      <SelectField name="printer" label={t('forms.fields.printer')}>
        <PrinterOptions none={t('forms.choose.anyThatFits')} />
      </SelectField>
      <SelectField name="spool" label={t('forms.fields.spool')}>
        <SpoolOptions none={t('forms.choose.anyThatFits')} />
      </SelectField>
      {spool === '' ? <MaterialFields /> : <SelectedSpool id={spool} />}
    </>
  );
}

function MaterialFields() {
  const { t } = useTranslator();
  const material = useValue('material');
  const colour = useValue('colour');
  return (
    <>
      <SelectField name="material" label={t('forms.fields.material')} width={3}>
        <MaterialOptions chosen={material} />
      </SelectField>
      <SelectField name="colour" label={t('forms.fields.colour')} width={3}>
        <ColourOptions material={material} chosen={colour} />
      </SelectField>
    </>
  );
}

/** Live remaining weight of the selected spool. */
function SelectedSpool({ id }: Readonly<{ id: string }>) {
  const { t, grams } = useTranslator();
  const spool = useReplica(({ tables }) => tables.spools.get(id));
  if (!spool) return null;
  return (
    <div className="chosen-spool" role="status">
      <SpoolLabel id={spool.id} />
      <SpoolBar spool={spool} />
      <span>{t('forms.job.freeForNew', { free: grams(Math.max(0, freeMg(spool))) })}</span>
    </div>
  );
}

/** Weight per copy and number of copies. */
export function AmountFields() {
  const { t } = useTranslator();
  return (
    <>
      <TextField name="weightMg" label={t('forms.fields.needed')} width={3} numeric />
      <TextField name="copies" label={t('forms.fields.copies')} width={3} numeric />
    </>
  );
}

const ORDER_FIELDS = [
  ...['dueAt', 'priority', 'estimateSeconds', 'customer', 'nozzleUm', 'plate', 'tags'],
  ...['widthMm', 'depthMm', 'heightMm'],
];

/**
 * Due date, customer and printer requirements.
 * @param priority the job's current priority
 */
export function OrderFields({ priority }: Readonly<{ priority: number }>) {
  const translator = useTranslator();
  const { t } = translator;
  return (
    <MoreFields names={ORDER_FIELDS}>
      <DeadlineField name="dueAt" label={t('forms.fields.due')} width={4} />
      <SelectField name="priority" label={t('forms.fields.priority')} width={2}>
        {priorityOptions(priority).map((option) => (
          <option key={option} value={String(option)}>
            {formatPriority(translator, option)}
          </option>
        ))}
      </SelectField>
      <TextField
        name="estimateSeconds"
        label={t('forms.fields.estimate')}
        width={3}
        placeholder="2:30"
        numeric
      />
      <TextField name="customer" label={t('forms.fields.customer')} width={3} />
      <TextField
        name="nozzleUm"
        label={t('forms.fields.nozzle')}
        width={2}
        placeholder={t('forms.any')}
        numeric
      />
      <TextField name="plate" label={t('forms.fields.plate')} width={2} placeholder={t('forms.any')} />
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
    </MoreFields>
  );
}
