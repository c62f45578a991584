import { useState } from 'react';
import type { Job } from '../../shared/domain/model.ts';
import { useWords } from '../store/language.ts';
import { isOpen } from '../view/jobs.ts';
import { changedOnly } from './changed-only.ts';
import { CommandForm } from './command-form.tsx';
import { jobDefaults } from './defaults.ts';
import { TextField } from './fields.tsx';
import { AmountFields, OrderFields, SourceFields } from './job-fields.tsx';
import { jobWords } from './job-schemas.ts';
import { useSchemas } from './use-schemas.ts';

type NewJobProps = Readonly<{ printer?: string | undefined; spool?: string | undefined }>;

/** Printer and spool are chosen already where the job is begun at one of them. */
export function NewJob({ printer, spool }: NewJobProps) {
  const { t } = useWords();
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
  const { t } = useWords();
  const { jobEdit, decimal } = useSchemas();
  const { id } = job;
  // What is typed stays when the job ends meanwhile: the shop says what it no longer takes.
  const [wasOpen] = useState(isOpen(job.status));
  if (!wasOpen) return <EditWords job={job} />;
  return (
    <CommandForm
      title={t('forms.job.edit', { id })}
      submit={t('forms.save')}
      edits
      schema={jobEdit}
      defaults={jobDefaults(decimal, job)}
      command={(body, changed) => {
        // From what it prints is one thing, said in three fields.
        const source = ['spool', 'material', 'colour'];
        const touched = (name: string) => changed(name) || (source.includes(name) && source.some(changed));
        return { type: 'job.edit', id, ...changedOnly(body, touched) };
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

/** Of what is over only words can change. */
export function EditWords({ job }: Readonly<{ job: Job }>) {
  const { t } = useWords();
  const { id, file, note, customer } = job;
  return (
    <CommandForm
      title={t('forms.job.edit', { id })}
      submit={t('forms.save')}
      edits
      schema={jobWords}
      defaults={{ file, note, customer }}
      command={(body, changed) => ({ type: 'job.edit', id, ...changedOnly(body, changed) })}
    >
      <TextField name="file" label={t('forms.fields.file')} />
      <TextField name="note" label={t('forms.fields.note')} />
      <TextField name="customer" label={t('forms.fields.customer')} />
    </CommandForm>
  );
}
