import { useState } from 'react';
import { z } from 'zod';
import { BackupOptions, type InspectedBackup, MIN_PASSPHRASE_LENGTH } from '#shared/contract/backups.ts';
import { CredentialField } from '../../components/forms/fields.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { AccessForm } from '../access/access-form.tsx';
import { BackupSummary } from './backup-summary.tsx';
import { useClients } from '../../store/clients.ts';

const SaveForm = z
  .object({
    passphrase: z
      .string()
      .transform((text) => text || undefined)
      .pipe(BackupOptions.shape.passphrase),
    repeat: z.string(),
  })
  .refine(({ passphrase = '', repeat }) => passphrase === repeat, {
    path: ['repeat'],
    params: { reason: 'mismatch' },
  });

/** Saves the whole shop as one file, and then shows what the file contains. */
export function SaveBackupDialog({ onClose }: Readonly<{ onClose: () => void }>) {
  const { t } = useTranslator();
  const { save } = useClients().backups;
  const [saved, setSaved] = useState<InspectedBackup | null>(null);
  if (saved !== null)
    return (
      <Modal title={t('backups.save.done')} description={saved.path} onClose={onClose}>
        <BackupSummary backup={saved} />
        <footer className="modal-foot">
          <CloseButton autoFocus />
        </footer>
      </Modal>
    );
  return (
    <Modal title={t('backups.save.title')} description={t('backups.save.description')} onClose={onClose}>
      <AccessForm
        submit={t('backups.save.submit')}
        schema={SaveForm}
        defaults={{ passphrase: '', repeat: '' }}
        send={async ({ passphrase }) => {
          const answer = await save({ passphrase });
          if (answer.ok) setSaved(answer.backup);
          return answer;
        }}
        staysOpen
        onClose={onClose}
      >
        <CredentialField
          kind="newPassword"
          name="passphrase"
          label={t('backups.passphrase')}
          hint={t('backups.save.hint', { least: MIN_PASSPHRASE_LENGTH })}
        />
        <CredentialField kind="newPassword" name="repeat" label={t('backups.save.repeat')} />
      </AccessForm>
    </Modal>
  );
}
