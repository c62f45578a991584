/** The question whether a file is a new version of a part, and a part's other versions. */
import { useState } from 'react';
import { z } from 'zod';
import type { ItemOf } from '#shared/attention/item.ts';
import { formatItem } from '#shared/attention/messages.ts';
import { questionAbout } from '#shared/attention/same-part.ts';
import { latestVersion } from '#shared/domain/parts/plates.ts';
import { fileIdsIn, type Part } from '#shared/domain/parts/schema.ts';
import { NotFoundDialog } from '../../components/define-dialog.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { ChoiceField } from '../../components/forms/fields.tsx';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { Warning } from '../models/model-facts.tsx';
import { earlierVersionHref, partHref, useLibrary } from './parts.ts';
import { asOneCommand } from './queue-plates.ts';
import { Thumbnail } from './thumbnail.tsx';
import { openDialog } from '../../store/ui-store.ts';

const ANSWERS = ['new', 'bad', 'good', 'same', 'other'] as const;
const schema = z.object({ answer: z.enum(ANSWERS) });

/** Without old parts, there is nothing to say about them. Any that turn up are not sold unasked. */
function answersTo({ version, yes, no }: ItemOf<'samePart'>) {
  const { oldParts = 0, good = [], bad = [] } = version ?? {};
  return {
    new: oldParts === 0 ? bad : [],
    bad: oldParts > 0 ? bad : [],
    good: oldParts > 0 ? good : [],
    same: yes,
    other: no,
  };
}

type NewVersionProps = Readonly<{
  /** As for `questionAbout`. */
  parts: readonly string[];
  /** The order on whose page `files` were dropped. It gets those that are other parts. */
  order?: string | undefined;
  files?: readonly string[] | undefined;
}>;

export function NewVersion({ parts, order, files = [] }: NewVersionProps) {
  const translator = useTranslator();
  const { t, andList } = translator;
  const { uploader } = useClients();
  // Read once, because the question is gone just before its form closes.
  const [item] = useState(() => questionAbout(useReplica.getState().tables, parts));
  if (item === undefined) return <NotFoundDialog kind="part" id={parts[0] ?? ''} />;
  const answers = answersTo(item);
  const choices = ANSWERS.filter((answer) => answers[answer].length > 0);
  return (
    <CommandForm
      title={t('files.version.title', { name: item.subject.name })}
      description={formatItem(translator, item).detail}
      submit={t('forms.save')}
      schema={schema}
      defaults={{ answer: choices.includes('new') && !choices.includes('same') ? 'new' : '' }}
      command={({ answer }) => asOneCommand(answers[answer])}
      onSaved={(_, { answer }) => {
        const isSettled = (file: string) => answer !== 'other' && item.files.some(({ id }) => id === file);
        for (const { key, status } of uploader.store.getState().uploads)
          if ('record' in status && isSettled(status.record.id)) uploader.remove(key);
        const rest = files.filter((file) => !isSettled(file));
        if (order !== undefined && rest.length > 0)
          openDialog({ form: 'order.edit', id: order, files: rest });
      }}
    >
      <div className="version-choices">
        <ChoiceField
          name="answer"
          label={t('files.version.question', {
            files: andList(item.files.map(({ name }) => name)),
            count: item.files.length,
          })}
          choices={choices.map((value) => ({ value, label: t(`files.version.${value}`) }))}
        />
        <p className="hint">{t('files.version.effect')}</p>
        {choices.includes('bad') && (
          <p className="hint">{t('files.version.scraps', { count: item.version?.oldParts ?? 0 })}</p>
        )}
      </div>
    </CommandForm>
  );
}

export function EarlierVersions({ part }: Readonly<{ part: Part }>) {
  const { t, dateAndTime } = useTranslator();
  const library = useLibrary();
  const earlier = [...library.parts.values()].filter(
    ({ id, supersededBy }) => supersededBy !== null && latestVersion(library, id) === part,
  );
  if (earlier.length === 0) return null;
  return (
    <details>
      <summary>{t('files.version.earlier', { count: earlier.length })}</summary>
      {earlier.toReversed().map((old) => {
        const file = fileIdsIn(old)
          .map((id) => library.files.get(id))
          .find(Boolean);
        return (
          <section key={old.id} className="file-plate" aria-label={file?.name ?? old.name}>
            {file && <Thumbnail file={file} plateIndex={old.plates[0]?.plateIndex} />}
            <div>
              <h3>
                <a href={earlierVersionHref(old.id)}>{file?.name ?? old.name}</a>
              </h3>
              <p className="muted">{dateAndTime(old.createdAt)}</p>
            </div>
            {file && (
              <DialogButton needs="jobs.manage" dialog={{ form: 'part.revise', parts: [part.id, old.id] }}>
                {t('files.version.useAgain')}
              </DialogButton>
            )}
          </section>
        );
      })}
    </details>
  );
}

export function SupersededNote({ part }: Readonly<{ part: Part }>) {
  const { t } = useTranslator();
  const latest = latestVersion(useLibrary(), part.id);
  if (part.supersededBy === null || latest === undefined) return null;
  return (
    <Warning text={t('files.version.superseded')}>
      <a href={partHref(latest.id)}>{t('files.version.latest')}</a>
    </Warning>
  );
}
