import { useState } from 'react';
import type { Job } from '#shared/domain/model.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { isOpen } from '../selectors.ts';
import { pickChanged } from '../../../components/forms/pick-changed.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { jobDefaults } from '../../../components/forms/schemas/defaults.ts';
import { TextField } from '../../../components/forms/fields.tsx';
import { CustomerField, withKnownCustomer } from '../../orders/customer-field.tsx';
import { OrderFields } from './job-fields.tsx';
import { MaterialFields } from './material-fields.tsx';
import { materialFieldNames } from '../../../components/forms/schemas/material-list.ts';
import { endedJobEdit } from '../../../components/forms/schemas/job-schemas.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { findPlate } from '#shared/domain/parts/plates.ts';
import { ALTERNATE_FIELDS, PLATE_FIELDS, plateValues } from '../../../components/forms/schemas/job-files.ts';
import { useRecord, useShopSetting } from '../../../store/replica/replica-store.ts';
import { FileFields } from './file-fields.tsx';
import { PartsFields } from './parts-forms.tsx';

type NewJobProps = Readonly<{ printer?: string; spool?: string; fileId?: string; plateIndex?: number }>;

/** The shop works out the copies of a job that counts parts. */
const withoutDerivedCopies = <B extends Pick<Job, 'copies' | 'parts'>>(body: B) =>
  body.parts === null ? body : { ...body, copies: undefined };

/** Preselects the printer, spool or file that the form was opened from. */
export function NewJob({ printer, spool, fileId = '', plateIndex }: NewJobProps) {
  const { t } = useTranslator();
  const { jobCreate, decimal } = useSchemas();
  const file = useRecord('files', fileId);
  const anyColour = useShopSetting('anyColour');
  const plate = file && findPlate(file, plateIndex);
  return (
    <CommandForm
      title={t('forms.job.new')}
      submit={t('forms.job.create')}
      schema={jobCreate}
      defaults={{
        ...jobDefaults(decimal, null),
        ...(plate && plateValues(file, plate, decimal, anyColour)),
        printer: printer ?? '',
        spool: spool ?? '',
        id: '',
      }}
      command={(body) => ({ type: 'job.create', ...withoutDerivedCopies(withKnownCustomer(body)) })}
    >
      <FileFields anyColour={anyColour} />
      <MaterialFields />
      <PartsFields />
      <OrderFields priority={0}>
        <TextField name="id" label={t('forms.fields.id')} placeholder={t('forms.numbered')} />
      </OrderFields>
    </CommandForm>
  );
}

export function EditJob({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const { jobEdit, decimal } = useSchemas();
  const { id } = job;
  // Keep the form and its input if the job ends meanwhile; the shop refuses edits that no longer apply.
  const [wasOpen] = useState(isOpen(job.status));
  if (!wasOpen) return <EditEndedJob job={job} />;
  return (
    <CommandForm
      title={t('forms.job.edit', { job: id })}
      submit={t('forms.save')}
      edits
      schema={jobEdit}
      defaults={jobDefaults(decimal, job)}
      command={(body, changed) => {
        const touched = (name: string) => {
          // The shop would fill in anything left out from the new file, whatever the form shows.
          if (PLATE_FIELDS.has(name) && (changed('fileId') || changed('plateIndex'))) return true;
          if (name === 'alternateFiles') return ALTERNATE_FIELDS.some(changed);
          return name === 'materials' ? materialFieldNames(body.materials).some(changed) : changed(name);
        };
        return {
          type: 'job.edit',
          id,
          ...pickChanged(withoutDerivedCopies(withKnownCustomer(body, job.customer)), touched),
        };
      }}
    >
      <FileFields anyColour={job.anyColour} />
      <MaterialFields />
      <PartsFields job={id} />
      <OrderFields priority={job.priority} />
    </CommandForm>
  );
}

/** Only the text fields of an ended job are editable. */
function EditEndedJob({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const { id, file, note, customer } = job;
  return (
    <CommandForm
      title={t('forms.job.edit', { job: id })}
      submit={t('forms.save')}
      edits
      schema={endedJobEdit}
      defaults={{ file, note, customer }}
      command={(body, changed) => ({
        type: 'job.edit',
        id,
        ...pickChanged(withKnownCustomer(body, customer), changed),
      })}
    >
      <TextField name="file" label={t('forms.fields.file')} />
      <TextField name="note" label={t('forms.fields.note')} />
      <CustomerField />
    </CommandForm>
  );
}
