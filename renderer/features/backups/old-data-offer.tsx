import { ArchiveRestore } from 'lucide-react';
import { useState } from 'react';
import type { BackupFile } from '#shared/contract/backups.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useBackupStatus } from './backup-client.ts';

type OfferProps = Readonly<{ onRestore: (backup: BackupFile) => void }>;

/** Offers the newest automatic backup of an older data folder. Renders nothing if there is no such folder. */
export function OldDataOffer({ onRestore }: OfferProps) {
  const { t, ago, dateAndTime } = useTranslator();
  const [status] = useBackupStatus();
  const [now] = useState(Date.now);
  if (!status?.oldData) return null;
  const { folder, backup } = status.oldData;
  return (
    <section className="card old-data" aria-label={t('backups.oldData.title')}>
      <h2 className="section-title">{t('backups.oldData.title')}</h2>
      <p>
        {t('backups.oldData.kept')}{' '}
        <code className="settings-path" translate="no">
          {folder}
        </code>
      </p>
      <p>
        {backup === null
          ? t('backups.oldData.noBackup')
          : t('backups.oldData.backup', {
              shop: backup.shop,
              age: ago(backup.createdAt, now),
              moment: dateAndTime(backup.createdAt),
            })}
      </p>
      <p>{t('backups.oldData.others')}</p>
      {backup !== null && (
        <button type="button" className="button primary" onClick={() => onRestore(backup)}>
          <ArchiveRestore size={15} />
          {t('backups.oldData.restore')}
        </button>
      )}
    </section>
  );
}
