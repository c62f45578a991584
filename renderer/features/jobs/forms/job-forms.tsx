import { useState } from 'react';
import type { Job, JobView } from '#shared/domain/model.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { isOpen } from '../selectors.ts';
import { pickChanged } from '../../../components/forms/pick-changed.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { jobDefaults } from '../../../components/forms/schemas/defaults.ts';
import { TextField } from '../../../components/forms/fields.tsx';
import { CustomerField, withKnownCustomer } from '../../orders/customer-field.tsx';
import { OrderFields } from './job-fields.tsx';
import { MaterialFields } from './material-fields.tsx';
import { jobView } from '../../../store/replica/names.ts';
import { materialFieldNames } from '../../../components/forms/schemas/material-list.ts';
import { endedJobEdit } from '../../../components/forms/schemas/job-schemas.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { isOwned } from '#shared/domain/jobs/schema.ts';
import { defaultPlate } from '#shared/domain/parts/plates.ts';
import { PLATE_FIELDS, plateValues } from '../../../components/forms/schemas/job-files.ts';
import { useShopSetting } from '../../../store/replica/replica-store.ts';
import { partOfPlate, useLibrary } from '../../files/parts.ts';
import { PickFilesButton } from '../../files/uploads/file-picker.tsx';
import { Allowed } from '../../../components/allowed.tsx';
import { closeDialog } from '../../../store/ui-store.ts';
import { PartFields } from './part-fields.tsx';
import { QuantityFields } from './parts-forms.tsx';

type NewJobProps = Readonly<{
  printer?: string;
  spool?: string;
  part?: string;
  fileId?: string;
  plateIndex?: number;
}>;

/** The shop works out the copies of a job that counts parts, and takes a part's file and quantity from its plate. */
const withoutDerived = <B extends Pick<JobView, 'copies' | 'parts' | 'part' | 'file' | 'partsPerPlate'>>(
  body: B,
) => ({
  ...body,
  copies: body.parts === null ? body.copies : undefined,
  file: body.part === null ? body.file : undefined,
  partsPerPlate: body.part === null ? body.partsPerPlate : undefined,
});

/** Preselects the printer, spool, part or plate that the form was opened from. */
export function NewJob({ printer = '', spool = '', ...given }: NewJobProps) {
  const { t } = useTranslator();
  const { jobCreate, decimal } = useSchemas();
  const library = useLibrary();
  const anyColour = useShopSetting('anyColour');
  const { fileId = null } = given;
  const plateIndex = given.plateIndex ?? library.files.get(fileId)?.plates[0]?.index ?? null;
  const part = given.part ?? partOfPlate(library.parts, { fileId, plateIndex })?.id ?? '';
  const plate = defaultPlate(library, { part, fileId, plateIndex });
  return (
    <CommandForm
      title={t('forms.job.new')}
      submit={t('forms.job.create')}
      schema={jobCreate}
      defaults={{
        ...jobDefaults(decimal, null),
        ...(plate && { ...plateValues(plate, decimal, anyColour), part }),
        ...(plate && fileId !== null && { fileId: plate.fileId, plateIndex: String(plate.plateIndex) }),
        printer,
        spool,
        id: '',
      }}
      command={(body) => ({ type: 'job.create', ...withoutDerived(withKnownCustomer(body)) })}
    >
      {printer + spool + part === '' && <QueueFiles />}
      <PartFields anyColour={anyColour} canChoose isNew />
      <MaterialFields />
      <QuantityFields />
      <OrderFields priority={0}>
        <TextField name="id" label={t('forms.fields.id')} placeholder={t('forms.numbered')} />
      </OrderFields>
    </CommandForm>
  );
}

/** A sliced file states all that the form asks, so choosing files replaces the form. */
function QueueFiles() {
  const { t } = useTranslator();
  return (
    <Allowed needs="files.upload">
      <div className="material-note">
        <PickFilesButton target="queue" onPick={closeDialog} />
        <span className="hint">{t('jobFiles.queuedAtOnce')}</span>
      </div>
    </Allowed>
  );
}

export function EditJob({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const { jobEdit, decimal } = useSchemas();
  const { id } = job;
  // Keep the form and its input if the job ends meanwhile; the shop refuses edits that no longer apply.
  const [wasOpen] = useState(isOpen(job.status));
  if (!wasOpen) return <EditEndedJob job={job} />;
  const fixed = isOwned(job) ? job.materials : undefined;
  return (
    <CommandForm
      title={t('forms.job.edit', { job: id })}
      submit={t('forms.save')}
      edits
      schema={jobEdit}
      defaults={jobDefaults(decimal, jobView(job))}
      command={(body, changed) => {
        const touched = (name: string) => {
          // The shop would fill in anything left out from the new plate, whatever the form shows.
          if (PLATE_FIELDS.has(name) && changed('file') && body.part !== null) return true;
          return name === 'materials' ? materialFieldNames(body.materials).some(changed) : changed(name);
        };
        return {
          type: 'job.edit',
          id,
          ...pickChanged(withoutDerived(withKnownCustomer(body, job.customer)), touched),
        };
      }}
    >
      <PartFields anyColour={job.anyColour} canChoose={job.part === null && !job.recordOnly} />
      <MaterialFields fixed={fixed} />
      {isOwned(job) ? (
        <p className="material-note hint">
          {t(job.order === null ? 'jobFiles.setByStock' : 'jobFiles.setByOrder')}
        </p>
      ) : (
        <QuantityFields job={id} />
      )}
      <OrderFields priority={job.priority} hasQuantity={!isOwned(job)} fixed={fixed} />
    </CommandForm>
  );
}

/** Only the text fields of an ended job are editable. */
function EditEndedJob({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const { id, file, note, customer } = jobView(job);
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
      {job.part === null && <TextField name="file" label={t('forms.fields.file')} />}
      <TextField name="note" label={t('forms.fields.note')} />
      <CustomerField />
    </CommandForm>
  );
}
