import { z } from 'zod';
import { MaterialName } from '#shared/domain/filaments/schema.ts';
import { fileFields } from '#shared/domain/files/schema.ts';
import type { LibraryFile, Part } from '#shared/domain/model.ts';
import { partsKeeping } from '#shared/domain/parts/delete-file.ts';
import { PositiveMg } from '#shared/domain/quantities.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { ConfirmForm } from '../../components/forms/confirm-form.tsx';
import { formSchema, formValues } from '../../components/forms/entity-form.ts';
import { CheckboxField, SuggestField, TextField } from '../../components/forms/fields.tsx';
import { grams } from '../../components/forms/parse-input.ts';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { MaterialField } from '../filament/forms/product-fields.tsx';
import { partsOfFile, useLibrary } from './parts.ts';
import { asOneCommand, jobsFor, missingDetails, selectPlates } from './queue-plates.ts';
import { foldersOf } from './selectors.ts';

type FileProps = Readonly<{ file: LibraryFile }>;

/** No field is a number, so the decimal separator does not matter. */
const fileEdit = formSchema(fileFields, '.');

export function EditFile({ file }: FileProps) {
  const { t } = useTranslator();
  const canEject = useReplica(({ tables }) =>
    [...tables.printers.values()].some((printer) => printer.selfClearing),
  );
  return (
    <CommandForm
      title={t('files.edit.title')}
      submit={t('forms.save')}
      edits
      schema={fileEdit}
      defaults={formValues(fileFields, '.', file)}
      command={(body, changed) => ({ type: 'file.edit', id: file.id, ...pickChanged(body, changed) })}
    >
      <TextField name="name" label={t('forms.fields.name')} />
      <FolderField />
      <TextField name="tags" label={t('files.tags')} hint={t('files.edit.tagsHint')} />
      {(canEject || file.ejects) && <CheckboxField name="ejects" label={t('ejection.file.mark')} />}
    </CommandForm>
  );
}

export function FolderField() {
  const { t } = useTranslator();
  const files = useTable('files');
  return (
    <SuggestField
      name="folder"
      label={t('forms.fields.folder')}
      hint={t('files.move.hint')}
      suggestions={[...foldersOf(files).keys()].filter(Boolean)}
    />
  );
}

/** Names the parts that lose a plate if there are several, since a project's file is shared by the parts of its plates. */
export function useAffectedParts(fileIds: readonly string[], chosen?: readonly string[]): string {
  const { t, andList } = useTranslator();
  const { parts, files } = useLibrary();
  const projects = fileIds.flatMap((id) => files.get(id) ?? []).filter(({ plates }) => plates.length > 1);
  const losing = (all: readonly Part[]) => all.filter((part) => !partsKeeping(all, chosen).includes(part));
  const names = distinct(projects.flatMap(({ id }) => losing(partsOfFile(parts, id)))).map(
    ({ name }) => name,
  );
  return names.length > 1 ? t('files.delete.shared', { names: andList(names) }) : '';
}

export function DeleteFile({
  file: { id, name },
  parts,
}: FileProps & Readonly<{ parts?: string[] | undefined }>) {
  const { t } = useTranslator();
  const affected = useAffectedParts([id], parts);
  return (
    <ConfirmForm
      title={t('files.delete.title', { name })}
      description={`${t('files.delete.description')} ${affected}`}
      submit={t('files.delete.submit')}
      command={{ type: 'file.delete', id, parts }}
    />
  );
}

type QueueFileProps = FileProps & Readonly<{ plateIndex?: number; printer?: string; part?: string }>;

/** Asks only for the materials and weights that the file does not state, then creates its jobs. */
export function QueueFile({ file, plateIndex, printer, part }: QueueFileProps) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const plates = selectPlates(file, plateIndex);
  const missing = missingDetails(plates);
  const parsers = { material: MaterialName, weightMg: grams(PositiveMg, decimal) };
  return (
    <CommandForm
      title={t('files.missing.title', { name: file.name })}
      description={t('files.missing.description')}
      submit={t('files.queue')}
      schema={z.object(Object.fromEntries(missing.map(({ name, detail }) => [name, parsers[detail]])))}
      defaults={Object.fromEntries(missing.map(({ name }) => [name, '']))}
      command={(answers) => asOneCommand(jobsFor(file.id, plates, answers, printer, part))}
    >
      {missing.map(({ name, detail, plate, tool }) => {
        const label = joinFacts(
          plates.length > 1 && t('files.plate', { number: plate.index }),
          plate.name,
          plate.filaments.length > 1 && t('files.missing.filament', { number: tool + 1 }),
          t(`files.missing.${detail}`),
        );
        return detail === 'material' ? (
          <MaterialField key={name} name={name} label={label} width={3} />
        ) : (
          <TextField key={name} name={name} label={label} width={3} numeric />
        );
      })}
    </CommandForm>
  );
}
