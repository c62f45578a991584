/** Dialogs that change several files with one command. */
import { useState } from 'react';
import { z } from 'zod';
import { checkDeletable, partsKeeping } from '#shared/domain/parts/delete-file.ts';
import { fileFields } from '#shared/domain/files/schema.ts';
import { sameText, Tags } from '#shared/domain/text.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { formSchema } from '../../components/forms/entity-form.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { list } from '../../components/forms/parse-input.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { setFilter } from '../filters-store.ts';
import { FolderField, useAffectedParts } from './file-forms.tsx';
import { partsOfFile } from './parts.ts';
import { asOneCommand } from './queue-plates.ts';

type BulkProps = Readonly<{ ids: readonly string[] }>;

const moveSchema = formSchema(fileFields, '.').pick({ folder: true });
const tagSchema = z.object({ addTags: list(Tags), removeTags: list(Tags) });
const noFields = z.object({});

/** With `rename`, `ids` are all the files of that folder. */
export function MoveFiles({ ids, rename }: BulkProps & Readonly<{ rename?: string }>) {
  const { t } = useTranslator();
  return (
    <CommandForm
      title={rename === undefined ? t('files.move.title', { count: ids.length }) : t('files.folders.rename')}
      submit={t(rename === undefined ? 'files.move.submit' : 'forms.save')}
      schema={moveSchema}
      defaults={{ folder: rename ?? '' }}
      command={({ folder }) => asOneCommand(ids.map((id) => ({ type: 'file.edit', id, folder })))}
      after={({ folder }) => {
        if (rename !== undefined) setFilter('files', { folder: folder?.trim() ?? null });
        return Promise.resolve();
      }}
    >
      <FolderField />
    </CommandForm>
  );
}

export function TagFiles({ ids }: BulkProps) {
  const { t } = useTranslator();
  const files = useTable('files');
  return (
    <CommandForm
      title={t('files.bulk.tagTitle', { count: ids.length })}
      description={t('files.edit.tagsHint')}
      submit={t('forms.save')}
      schema={tagSchema}
      defaults={{ addTags: '', removeTags: '' }}
      command={({ addTags, removeTags }) =>
        asOneCommand(
          ids.map((id) => {
            const kept = (files.get(id)?.tags ?? []).filter(
              (tag) => !removeTags.some((removed) => sameText(removed, tag)),
            );
            return { type: 'file.edit', id, tags: distinct([...kept, ...addTags]) };
          }),
        )
      }
    >
      <TextField name="addTags" label={t('files.bulk.addTags')} />
      <TextField name="removeTags" label={t('files.bulk.removeTags')} />
    </CommandForm>
  );
}

/** Leaves out the files that open work needs, since one refusal would keep them all. */
export function DeleteFiles({ ids, parts }: BulkProps & Readonly<{ parts?: string[] }>) {
  const { t } = useTranslator();
  const [unused] = useState(() => {
    const { tables } = useReplica.getState();
    const deletable: string[] = [];
    for (const file of ids.flatMap((id) => tables.files.get(id) ?? []))
      if (
        checkDeletable(
          tables,
          file,
          tables,
          deletable,
          partsKeeping(partsOfFile(tables.parts, file.id), parts),
        ) === null
      )
        deletable.push(file.id);
    return deletable;
  });
  const chosenWith = (file: string) =>
    parts &&
    partsOfFile(useReplica.getState().tables.parts, file).flatMap(({ id }) => (parts.includes(id) ? id : []));
  const kept = ids.length - unused.length;
  const description = [
    unused.length > 0 && t('files.bulk.deleteText'),
    useAffectedParts(unused, parts),
    kept > 0 && t('files.bulk.kept', { count: kept }),
  ];
  return (
    <CommandForm
      title={
        unused.length > 0 ? t('files.bulk.deleteTitle', { count: unused.length }) : t('files.bulk.allKept')
      }
      description={description.filter(Boolean).join(' ')}
      submit={t('files.delete.action')}
      danger
      isBlocked={() => unused.length === 0}
      schema={noFields}
      defaults={{}}
      command={() => asOneCommand(unused.map((id) => ({ type: 'file.delete', id, parts: chosenWith(id) })))}
    />
  );
}
