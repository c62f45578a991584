import { useId } from 'react';
import { useWatch } from 'react-hook-form';
import { useShallow } from 'zustand/react/shallow';
import { goodPartsOn, requiredCopies } from '#shared/domain/jobs/parts.ts';
import type { JobView, Print } from '#shared/domain/model.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { SelectField, SuggestField, TextField } from '../../../components/forms/fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { PlateQuantity } from '../../files/plate-quantity.tsx';
import { useFormPlate } from './part-fields.tsx';

const usePrintsOf = (job: string | undefined): readonly Print[] =>
  useReplica(useShallow(({ tables }) => [...tables.prints.values()].filter((print) => print.job === job)));

/**
 * How much to print: a number of copies, or a number of parts from which the plates follow.
 * @param job the id of the job being edited, whose prints count towards the parts
 */
export function QuantityFields({ job }: Readonly<{ job?: string }>) {
  const { t, number } = useTranslator();
  const id = useId();
  const prints = usePrintsOf(job);
  const plate = useFormPlate();
  const [parts = '', typed, part] = useWatch<Values>({ name: ['parts', 'partsPerPlate', 'part'] });
  const partsPerPlate = plate ? String(plate.quantity) : typed;
  const width = plate ? 3 : 2;
  const amount = useSchemas().jobParts.safeParse({ parts, partsPerPlate }).data;
  return (
    <>
      {parts.trim() === '' ? (
        <TextField name="copies" label={t('forms.fields.copies')} width={width} numeric />
      ) : (
        <div className="field" data-width={width}>
          <label htmlFor={id}>{t('parts.plates')}</label>
          <output id={id}>{amount && number(requiredCopies({ ...amount, copies: 1 }, prints))}</output>
        </div>
      )}
      {plate && (
        <>
          <PartsField />
          <div className="field">
            <PlateQuantity plate={plate} of={part} />
          </div>
        </>
      )}
    </>
  );
}

export function PartsField() {
  const { t } = useTranslator();
  return (
    <TextField
      name="parts"
      label={t('forms.fields.parts')}
      width={3}
      placeholder={t('parts.optional')}
      numeric
    />
  );
}

const COMMON_REASONS = [
  'spaghetti',
  'clog',
  'warped',
  'detached',
  'layerShift',
  'surface',
  'size',
  'broken',
] as const;

/** Why a print or a part went wrong. */
export function ReasonField() {
  const { t } = useTranslator();
  return (
    <SuggestField
      name="reason"
      label={t('parts.reason')}
      width={4}
      suggestions={COMMON_REASONS.map((reason) => t(`parts.reasons.${reason}`))}
    />
  );
}

/** The number of bad parts, and why. `of` is the number of parts that they come from. */
export function BadPartsFields({ of }: Readonly<{ of: number }>) {
  const { t, number } = useTranslator();
  return (
    <>
      <TextField
        name="badParts"
        label={t('parts.bad')}
        width={2}
        hint={t('parts.outOf', { parts: number(of) })}
        numeric
      />
      <ReasonField />
    </>
  );
}

type RejectProps = Readonly<{ job: Pick<JobView, 'id' | 'name' | 'goodParts'> }>;

/** Records parts that turned out to be bad after their print finished. */
export function RejectParts({ job }: RejectProps) {
  const { t } = useTranslator();
  const { jobReject } = useSchemas();
  return (
    <CommandForm
      title={t('parts.reject.title', { job: job.name })}
      description={t('parts.reject.description', { file: job.name })}
      submit={t('parts.reject.submit')}
      schema={jobReject}
      defaults={{ badParts: '1', reason: '', print: '' }}
      command={(body) => ({ type: 'job.reject', id: job.id, ...body })}
    >
      <RejectFields job={job} />
    </CommandForm>
  );
}

function RejectFields({ job }: RejectProps) {
  const { t, dateAndTime } = useTranslator();
  const prints = usePrintsOf(job.id)
    .filter(({ outcome }) => outcome === 'done')
    .sort((a, b) => (b.endedAt ?? 0) - (a.endedAt ?? 0));
  const chosenId = useWatch<Values>({ name: 'print' });
  const chosen = prints.find(({ id }) => id === chosenId);
  return (
    <>
      <BadPartsFields of={chosen ? goodPartsOn(chosen) : job.goodParts} />
      {(prints.length > 1 || chosenId !== '') && (
        <SelectField name="print" label={t('parts.reject.print')}>
          <option value="">{t('parts.reject.latest')}</option>
          {prints.map((print) => (
            <option key={print.id} value={print.id}>
              {t('parts.reject.option', {
                printer: print.printer,
                when: dateAndTime(print.endedAt ?? 0),
                count: goodPartsOn(print),
              })}
            </option>
          ))}
        </SelectField>
      )}
    </>
  );
}
