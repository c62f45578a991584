import { useState } from 'react';
import { useFormContext } from 'react-hook-form';
import { z } from 'zod';
import { type Task, taskFields } from '#shared/domain/maintenance/schema.ts';
import { Note, sameText } from '#shared/domain/text.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { formSchema, formValues } from '../../components/forms/entity-form.ts';
import { SelectField, TextField } from '../../components/forms/fields.tsx';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { tasksOf } from './selectors.ts';

/** Starting points for a typical FDM printer, as form values. */
const PRESETS = [
  { key: 'plate', everyHours: '50', everyDays: '' },
  { key: 'lubricate', everyHours: '200', everyDays: '90' },
  { key: 'belts', everyHours: '300', everyDays: '' },
  { key: 'extruder', everyHours: '300', everyDays: '' },
  { key: 'fans', everyHours: '', everyDays: '90' },
  { key: 'nozzle', everyHours: '800', everyDays: '' },
  { key: 'filter', everyHours: '700', everyDays: '90' },
  { key: 'desiccant', everyHours: '', everyDays: '30' },
] as const;

/** Adds a task to each of the printers `ids`. With one printer, it also offers those of the same model, or all. */
export function AddTask({ ids }: Readonly<{ ids: readonly string[] }>) {
  const { t, number } = useTranslator();
  const { decimal } = useSchemas();
  const printers = useTable('printers');
  const tasks = useTable('tasks');
  const only = ids.length === 1 ? printers.get(ids[0]) : undefined;
  const active = [...printers.values()].filter(({ retired }) => !retired);
  const scopes = {
    chosen: ids,
    model: active.filter(({ model }) => sameText(model, only?.model ?? '')).map(({ id }) => id),
    all: active.map(({ id }) => id),
  };
  const schema = formSchema(taskFields, decimal)
    .extend({ scope: z.enum(['chosen', 'model', 'all']) })
    .transform(({ scope, ...fields }) =>
      scopes[scope]
        .filter((id) =>
          tasksOf(tasks, id).every(({ name, retired }) => retired || !sameText(name, fields.name)),
        )
        .map((printer) => ({ type: 'task.create', printer, ...fields }) as const),
    )
    .refine((commands) => commands.length > 0, { path: ['name'], params: { reason: 'exists' } });
  return (
    <CommandForm
      title={
        only
          ? t('maintenance.addFor', { printer: only.id })
          : t('maintenance.addForMany', { number: number(ids.length) })
      }
      description={t('maintenance.intervals')}
      submit={t('maintenance.add')}
      schema={schema}
      defaults={{ ...formValues(taskFields, decimal, null), preset: '', scope: 'chosen' }}
      command={(commands) =>
        commands.length === 1 && commands[0] ? commands[0] : { type: 'batch', commands }
      }
    >
      <PresetField />
      <TaskFields />
      {only && active.length > 1 && (
        <SelectField name="scope" label={t('maintenance.scope')} hint={t('maintenance.skips')}>
          <option value="chosen">{t('maintenance.scopes.one')}</option>
          <option value="model">
            {t('maintenance.scopes.model', {
              model: `${only.maker} ${only.model}`,
              number: number(scopes.model.length),
            })}
          </option>
          <option value="all">{t('maintenance.scopes.all', { number: number(active.length) })}</option>
        </SelectField>
      )}
    </CommandForm>
  );
}

function PresetField() {
  const { t } = useTranslator();
  const { setValue } = useFormContext<Record<string, string>>();
  const fill = (picked: string) => {
    const preset = PRESETS.find(({ key }) => key === picked);
    if (preset === undefined) return;
    const { key, ...intervals } = preset;
    for (const [field, value] of Object.entries({ ...intervals, name: t(`maintenance.presets.${key}`) }))
      setValue(field, value, { shouldDirty: true });
  };
  return (
    <SelectField name="preset" label={t('maintenance.preset')} onPick={fill}>
      <option value="">{t('maintenance.custom')}</option>
      {PRESETS.map(({ key }) => (
        <option key={key} value={key}>
          {t(`maintenance.presets.${key}`)}
        </option>
      ))}
    </SelectField>
  );
}

function TaskFields() {
  const { t } = useTranslator();
  return (
    <>
      <TextField name="name" label={t('maintenance.name')} />
      <TextField name="everyHours" label={t('maintenance.everyHours')} numeric width={3} />
      <TextField name="everyDays" label={t('maintenance.everyDays')} numeric width={3} />
      <TextField name="note" label={t('maintenance.instructions')} hint={t('forms.mayBeEmpty')} />
    </>
  );
}

export function EditTask({ task }: Readonly<{ task: Task }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  return (
    <CommandForm
      title={t('maintenance.editTitle')}
      description={t('maintenance.intervals')}
      submit={t('maintenance.save')}
      edits
      schema={formSchema(taskFields, decimal)}
      defaults={formValues(taskFields, decimal, task)}
      command={(body, changed) => ({ type: 'task.edit', id: task.id, ...pickChanged(body, changed) })}
    >
      <TaskFields />
    </CommandForm>
  );
}

const Completion = z.object({ note: Note });

export function CompleteTask({ task }: Readonly<{ task: Task }>) {
  const { id, name, printer, note } = task;
  const [sinceAt] = useState(task.sinceAt);
  const { t } = useTranslator();
  return (
    <CommandForm
      title={t('maintenance.completeTitle', { name, printer })}
      description={note || undefined}
      submit={t('maintenance.complete')}
      schema={Completion}
      defaults={{ note: '' }}
      command={(body) => ({ type: 'task.complete', id, sinceAt, ...body })}
    >
      <TextField name="note" label={t('maintenance.logNote')} hint={t('forms.mayBeEmpty')} />
    </CommandForm>
  );
}
