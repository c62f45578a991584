import { FolderOpen } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { z } from 'zod';
import { type InspectedBackup, RestoreRequest } from '#shared/contract/backups.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { CheckBox } from '../../components/check-box.tsx';
import { CredentialField, TextField } from '../../components/forms/fields.tsx';
import { FormError } from '../../components/forms/form-error.tsx';
import { Modal } from '../../components/modal.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { AccessForm } from '../access/access-form.tsx';
import { type BackupAnswer, useBackupStatus } from './backup-client.ts';
import { BackupSummary } from './backup-summary.tsx';
import { useClients } from '../../store/clients.ts';

const PathForm = z.object({ path: z.string().trim().pipe(RestoreRequest.shape.path) });
const PassphraseForm = z.object({ passphrase: RestoreRequest.shape.passphrase });

type RestoreDialogProps = Readonly<{
  /** This workstation's name in the restored shop. */
  name: string;
  onClose: () => void;
}>;

/** Restores a backup on a workstation that has no shop, after showing what it contains. */
export function RestoreDialog({ name, onClose }: RestoreDialogProps) {
  const { t } = useTranslator();
  const [backup, setBackup] = useState<InspectedBackup | null>(null);
  return (
    <Modal
      title={t('backups.restore.title')}
      description={t('backups.restore.description')}
      onClose={onClose}
    >
      {backup === null ? (
        <ChooseBackup onChoose={setBackup} onClose={onClose} />
      ) : (
        <ConfirmRestore backup={backup} name={name} onClose={onClose} />
      )}
    </Modal>
  );
}

type ChooseBackupProps = Readonly<{
  onChoose: (backup: InspectedBackup | null) => void;
  onClose: () => void;
}>;

function ChooseBackup({ onChoose, onClose }: ChooseBackupProps) {
  const { t, dateAndTime } = useTranslator();
  const { inApp, send, upload } = useClients().backups;
  const [status] = useBackupStatus();
  const picker = useRef<HTMLInputElement>(null);
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<string | null>(null);
  const choose = async (request: Promise<BackupAnswer>) => {
    setBusy(true);
    setFailure(null);
    const answer = await request;
    setBusy(false);
    if (answer.ok) onChoose(answer.backup);
    else setFailure(answer.message);
  };
  const browse = () => {
    if (inApp) void choose(send({ action: 'chooseFile' }));
    else picker.current?.click();
  };
  const inspect = async ({ path }: z.infer<typeof PathForm>) => {
    setFailure(null);
    const answer = await send({ action: 'inspect', path });
    if (answer.ok) onChoose(answer.backup);
    return answer;
  };
  const last = status?.lastSuccess;
  return (
    <>
      <div className="modal-text">
        <div className="button-row">
          <BusyButton data-first busy={busy} icon={<FolderOpen size={15} />} onClick={browse}>
            {t('backups.restore.choose')}
          </BusyButton>
          {last && (
            <BusyButton busy={busy} onClick={() => void choose(send({ action: 'inspect', path: last.path }))}>
              {t('backups.restore.last', { moment: dateAndTime(last.createdAt) })}
            </BusyButton>
          )}
        </div>
      </div>
      <input
        ref={picker}
        type="file"
        hidden
        onChange={({ target }) => {
          const [file] = target.files ?? [];
          if (file) void choose(upload(file));
          // Otherwise choosing the same file again would do nothing.
          target.value = '';
        }}
      />
      <FormError message={failure} />
      {!inApp && (
        <AccessForm
          submit={t('backups.restore.next')}
          schema={PathForm}
          defaults={{ path: '' }}
          send={inspect}
          staysOpen
          onClose={onClose}
        >
          <TextField name="path" label={t('backups.restore.path')} hint={t('backups.restore.pathHint')} />
        </AccessForm>
      )}
    </>
  );
}

function ConfirmRestore({
  backup,
  name,
  onClose,
}: RestoreDialogProps & Readonly<{ backup: InspectedBackup }>) {
  const { t } = useTranslator();
  const { send } = useClients().backups;
  const [withoutSecrets, setWithoutSecrets] = useState(false);
  const step = useRef<HTMLDivElement>(null);
  useEffect(() => step.current?.querySelector<HTMLElement>('input, button')?.focus(), []);
  const isEncrypted = 'encrypted' in backup;
  const hasPassphrase = isEncrypted || backup.secrets === 'included';
  const restore = ({ passphrase = '' }: z.infer<typeof PassphraseForm>) =>
    send({
      action: 'restore',
      path: backup.path,
      name,
      ...(withoutSecrets || passphrase === '' ? { withoutSecrets } : { passphrase }),
    });
  return (
    <div ref={step}>
      <BackupSummary backup={backup} />
      <p className="modal-text">{t('backups.restore.consequences')}</p>
      <AccessForm
        submit={t('backups.restore.submit')}
        schema={PassphraseForm}
        send={restore}
        retype={hasPassphrase && !withoutSecrets ? 'passphrase' : undefined}
        onClose={onClose}
      >
        {hasPassphrase ? (
          <>
            {!withoutSecrets && (
              <CredentialField kind="deviceKey" name="passphrase" label={t('backups.passphrase')} />
            )}
            {!isEncrypted && (
              <div className="field">
                <CheckBox
                  label={t('backups.restore.withoutSecrets')}
                  checked={withoutSecrets}
                  onChange={setWithoutSecrets}
                />
              </div>
            )}
          </>
        ) : undefined}
      </AccessForm>
    </div>
  );
}
