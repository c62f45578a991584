import { useState } from 'react';
import { z } from 'zod';
import { type BackupAction, BackupSettings } from '#shared/contract/backups.ts';
import { formatErrorReport } from '#shared/contract/system-errors.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { Modal } from '../../components/modal.tsx';
import { isOverLan } from '../../lib/browser.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { AccessForm } from '../access/access-form.tsx';
import { SettingsGroup, SettingsRow, Toggle } from '../settings/settings-controls.tsx';
import { useBackupStatus } from './backup-client.ts';
import { MissingFiles } from './backup-summary.tsx';
import { SaveBackupDialog } from './save-dialog.tsx';
import { useClients } from '../../store/clients.ts';

const SETTING_FORMS: Readonly<Record<'folder' | 'keep', z.ZodType<Partial<BackupSettings>>>> = {
  folder: z.object({ folder: z.string().trim().pipe(BackupSettings.shape.folder.unwrap()) }),
  keep: z.object({ keep: z.string().transform(Number).pipe(BackupSettings.shape.keep) }),
};

/** This workstation's backups. Everything here also works while the shop is read-only. */
export function BackupsSection() {
  const translator = useTranslator();
  const { t, dateAndTime, number } = translator;
  const client = useClients().backups;
  const [status, setStatus] = useBackupStatus();
  const [failure, setFailure] = useState<string | null>(null);
  const [manualRun, setManualRun] = useState<'running' | 'done' | null>(null);
  const [dialog, setDialog] = useState<'save' | 'folder' | 'keep' | null>(null);
  const sharesDisk = useReplica(({ health }) =>
    health?.warnings.some(({ code }) => code === 'backupSameDisk'),
  );
  if (status === null) return null;

  const { lastSuccess, error, isDefaultFolder, copiedElsewhere } = status;
  const isAtRisk = sharesDisk === true || (isDefaultFolder && !copiedElsewhere);
  const close = () => setDialog(null);
  const send = async (action: BackupAction) => {
    setFailure(null);
    const answer = await client.send(action);
    if (answer.ok) setStatus(answer.status);
    return answer;
  };
  /** For controls that have no form to show a failure in. */
  const perform = async (action: BackupAction) => {
    const answer = await send(action);
    if (!answer.ok) setFailure(answer.message);
    return answer.ok;
  };
  const backUpNow = async () => {
    setManualRun('running');
    setManualRun((await perform({ action: 'run' })) ? 'done' : null);
  };
  const changeFolder = () => {
    if (client.inApp) void perform({ action: 'chooseFolder' });
    else setDialog('folder');
  };
  return (
    <div className="backups">
      <SettingsGroup title={t('backups.title')} description={t('backups.description')}>
        <SettingsRow
          name={t('backups.last')}
          description={
            <span role="status">
              {lastSuccess === null ? t('backups.never') : dateAndTime(lastSuccess.createdAt)}
              {manualRun === 'done' && error === null && ` · ${t('backups.verified')}`}
            </span>
          }
        >
          <div className="button-row">
            <BusyButton busy={manualRun === 'running'} onClick={() => void backUpNow()}>
              {t('backups.run')}
            </BusyButton>
            <button type="button" className="button" onClick={() => setDialog('save')}>
              {t('backups.save.open')}
            </button>
          </div>
        </SettingsRow>
        <ErrorAlert message={failure ?? (error && formatErrorReport(translator, error))} />
        {lastSuccess !== null && <MissingFiles backup={lastSuccess} />}
        <Toggle
          name={t('backups.daily')}
          description={t('backups.dailyDescription')}
          on={status.enabled}
          onChange={(enabled) => perform({ action: 'configure', change: { enabled } })}
        />
        <SettingsRow
          name={t('backups.folder.name')}
          description={
            <>
              <span className="settings-path" translate="no">
                {status.folder}
              </span>
              {isAtRisk && <span className="backup-advice">{t('backups.folder.sameDisk')}</span>}
            </>
          }
        >
          {!isOverLan() && (
            <div className="button-row">
              {!isDefaultFolder && (
                <button
                  type="button"
                  className="button"
                  onClick={() => void perform({ action: 'configure', change: { folder: null } })}
                >
                  {t('backups.folder.reset')}
                </button>
              )}
              <button type="button" className="button" onClick={changeFolder}>
                {t('backups.folder.change')}
              </button>
            </div>
          )}
        </SettingsRow>
        <SettingsRow name={t('backups.keep.name')} description={number(status.keep)}>
          <button type="button" className="button" onClick={() => setDialog('keep')}>
            {t('backups.keep.change')}
          </button>
        </SettingsRow>
      </SettingsGroup>
      {dialog === 'save' && <SaveBackupDialog onClose={close} />}
      {(dialog === 'folder' || dialog === 'keep') && (
        <Modal
          title={t(`backups.${dialog}.name`)}
          description={t(`backups.${dialog}.description`)}
          onClose={close}
        >
          <AccessForm
            submit={t('account.save')}
            schema={SETTING_FORMS[dialog]}
            defaults={{ folder: isDefaultFolder ? '' : status.folder, keep: String(status.keep) }}
            send={(change) => send({ action: 'configure', change })}
            onClose={close}
          >
            {dialog === 'folder' ? (
              <TextField name="folder" label={t('backups.folder.label')} />
            ) : (
              <TextField name="keep" label={t('backups.keep.label')} numeric width={3} />
            )}
          </AccessForm>
        </Modal>
      )}
    </div>
  );
}
