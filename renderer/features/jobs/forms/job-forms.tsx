import { useState } from 'react';
import type { Job } from '../../../../shared/domain/model.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { isOpen } from '../selectors.ts';
import { pickChanged } from '../../../components/forms/pick-changed.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { jobDefaults } from '../../../components/forms/schemas/defaults.ts';
import { TextField } from '../../../components/forms/fields.tsx';
import { AmountFields, OrderFields, SourceFields } from './job-fields.tsx';
import { endedJobEdit } from '../../../components/forms/schemas/job-schemas.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';

type NewJobProps = Readonly<{ printer?: string | undefined; spool?: string | undefined }>;

/** Preselects the printer or spool that the form was opened from. */
export function NewJob({ printer, spool }: NewJobProps) {
  const { t } = useTranslator();
  const { jobCreate, decimal } = useSchemas();
  return (
    <CommandForm
      title={t('forms.job.new')}
      submit={t('forms.job.create')}
      schema={jobCreate}
      defaults={{ ...jobDefaults(decimal, null), printer: printer ?? '', spool: spool ?? '', id: '' }}
      command={(body) => ({ type: 'job.create', ...body })}
    >
      <TextField name="file" label={t('forms.fields.file')} placeholder="bracket-v3.gcode" />
      <SourceFields />
      <AmountFields />
      <TextField name="id" label={t('forms.fields.id')} width={3} placeholder={t('forms.numbered')} />
      <TextField name="note" label={t('forms.fields.note')} width={3} />
      <OrderFields priority={0} />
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
      title={t('forms.job.edit', { id })}
      submit={t('forms.save')}
      edits
      schema={jobEdit}
      defaults={jobDefaults(decimal, job)}
      command={(body, changed) => {
        // These three fields define the filament source and must be sent together.
        const source = ['spool', 'material', 'colour'];
        const touched = (name: string) => changed(name) || (source.includes(name) && source.some(changed));
        return { type: 'job.edit', id, ...pickChanged(body, touched) };
      }}
    >
      <TextField name="file" label={t('forms.fields.file')} />
      <SourceFields />
      <AmountFields />
      <TextField name="note" label={t('forms.fields.note')} />
      <OrderFields priority={job.priority} />
    </CommandForm>
  );
}

/** Only the text fields of an ended job are editable. */
export function EditEndedJob({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const { id, file, note, customer } = job;
  return (
    <CommandForm
      title={t('forms.job.edit', { id })}
      submit={t('forms.save')}
      edits
      schema={endedJobEdit}
      defaults={{ file, note, customer }}
      command={(body, changed) => ({ type: 'job.edit', id, ...pickChanged(body, changed) })}
    >
      <TextField name="file" label={t('forms.fields.file')} />
      <TextField name="note" label={t('forms.fields.note')} />
      <TextField name="customer" label={t('forms.fields.customer')} />
    </CommandForm>
  );
}
