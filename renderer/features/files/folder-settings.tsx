import { useState } from 'react';
import { z } from 'zod';
import { folderProblem } from '#shared/attention/folder.ts';
import { FolderPath, type WatchedFolder } from '#shared/domain/folder/schema.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { isOverLan } from '../../lib/browser.ts';
import { useClients } from '../../store/clients.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { AccessForm } from '../access/access-form.tsx';
import { SettingsGroup, SettingsRow } from '../settings/settings-controls.tsx';

const PathForm = z.object({ path: FolderPath });

/** Chooses this workstation's watched folder, and shows those of all workstations. */
export function FolderSettings() {
  const { t } = useTranslator();
  const { ask, desktop } = useClients();
  const folders = useTable('watchedFolders');
  const own = useReplica(({ health }) => folders.get(health?.members.find(({ self }) => self)?.id));
  const [step, setStep] = useState<'typing' | 'picking' | null>(null);
  const [failure, setFailure] = useState<string | null>(null);
  const close = () => setStep(null);
  const pick = async () => {
    setFailure(null);
    setStep('picking');
    const answer = await ask('watchFolder', {});
    if (!answer.ok) setFailure(answer.message);
    close();
  };
  return (
    <SettingsGroup title={t('folder.title')} description={t('folder.description')}>
      <SettingsRow
        name={t('folder.name')}
        description={t(isOverLan() ? 'folder.problems.remote' : 'folder.hint')}
      >
        {!isOverLan() && (
          <BusyButton busy={step === 'picking'} onClick={() => (desktop ? void pick() : setStep('typing'))}>
            {t(own ? 'folder.change' : 'folder.choose')}
          </BusyButton>
        )}
      </SettingsRow>
      <ErrorAlert message={failure} />
      {[...folders.values()].map((folder) => (
        <FolderRow key={folder.id} folder={folder} />
      ))}
      {step === 'typing' && (
        <Modal title={t('folder.title')} description={t('folder.pathHint')} onClose={close}>
          <AccessForm
            submit={t('folder.submit')}
            schema={PathForm}
            defaults={{ path: own?.path ?? '' }}
            send={({ path }) => ask('watchFolder', { path })}
            onClose={close}
          >
            <TextField name="path" label={t('folder.path')} />
          </AccessForm>
        </Modal>
      )}
    </SettingsGroup>
  );
}

function FolderRow({ folder }: Readonly<{ folder: WatchedFolder }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const { id: workstation, path, skipped } = folder;
  const name = useReplica(({ health }) => health?.members.find(({ id }) => id === workstation)?.name);
  const [isAsking, setIsAsking] = useState(false);
  return (
    <>
      <SettingsRow
        name={name === undefined ? t('folder.notWatched') : t('folder.watchedBy', { name })}
        description={
          <>
            <span className="settings-path" translate="no">
              {path}
            </span>
            <FolderStatus folder={folder} />
          </>
        }
      >
        <button
          type="button"
          className="button"
          onClick={() => runCommand({ type: 'folder.stop', workstation }, 'page')}
        >
          {t('folder.stop')}
        </button>
      </SettingsRow>
      {skipped > 0 && name !== undefined && (
        <SettingsRow name={t('folder.include.name')} description={t('folder.skipped', { count: skipped })}>
          <button type="button" className="button" onClick={() => setIsAsking(true)}>
            {t('folder.include.open')}
          </button>
        </SettingsRow>
      )}
      {isAsking && <IncludeExisting folder={folder} onClose={() => setIsAsking(false)} />}
    </>
  );
}

function FolderStatus({ folder }: Readonly<{ folder: WatchedFolder }>) {
  const { t } = useTranslator();
  const problem = useReplica(({ health }) => folderProblem(folder, health));
  const isOffline = useReplica(({ health }) =>
    health?.members.some(({ id, reachable }) => id === folder.id && !reachable),
  );
  return (
    <span role="status" className="folder-status">
      {isOffline && <span>{t('folder.offline')}</span>}
      {problem !== null && <span>{t(`folder.problems.${problem}`)}</span>}
      {folder.rejected.map(({ id, name, reason }) => (
        <span key={id}>{t('attention.about', { name, text: t(`folder.reasons.${reason}`) })}</span>
      ))}
    </span>
  );
}

function IncludeExisting({ folder, onClose }: Readonly<{ folder: WatchedFolder; onClose: () => void }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const include = () => {
    runCommand({ type: 'folder.include', workstation: folder.id }, 'page');
    onClose();
  };
  return (
    <Modal
      title={t('folder.include.title', { count: folder.skipped })}
      description={t('folder.include.text')}
      onClose={onClose}
    >
      <footer className="modal-foot">
        <CloseButton />
        <button type="button" className="button primary" onClick={include}>
          {t('folder.include.submit')}
        </button>
      </footer>
    </Modal>
  );
}
