import { z } from 'zod';
import { Name, type Part } from '#shared/domain/parts/schema.ts';
import { Id } from '#shared/domain/text.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { PickerList } from '../../components/forms/picker-field.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { partOption } from '../today/record-pickers.tsx';
import { useLibrary } from './parts.ts';
import { rowsOf } from './selectors.ts';

type PartProps = Readonly<{ part: Part }>;

const renameSchema = z.object({ name: Name });
const mergeSchema = z.object({ other: Id });

export function RenamePart({ part: { id, name } }: PartProps) {
  const { t } = useTranslator();
  return (
    <CommandForm
      title={t('files.rename')}
      submit={t('forms.save')}
      edits
      schema={renameSchema}
      defaults={{ name }}
      command={(body) => ({ type: 'part.edit', id, ...body })}
    >
      <TextField name="name" label={t('forms.fields.name')} />
    </CommandForm>
  );
}

export function MergePart({ part: { id, name } }: PartProps) {
  const translator = useTranslator();
  const { t } = translator;
  const library = useLibrary();
  return (
    <CommandForm
      title={t('files.merge.title', { name })}
      description={t('files.merge.description')}
      submit={t('files.merge.submit')}
      schema={mergeSchema}
      defaults={{ other: '' }}
      command={({ other }) => ({ type: 'part.merge', id, parts: [other] })}
    >
      <PickerList
        name="other"
        label={t('files.merge.other')}
        values={() => rowsOf(library).flatMap((row) => (row.id === id ? [] : row.id))}
        describe={(other) => partOption(translator, library, other)}
      />
    </CommandForm>
  );
}
