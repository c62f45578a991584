import type { BackupSummary as Summary, InspectedBackup } from '#shared/contract/backups.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** What a backup contains and what it lacks. */
export function BackupSummary({ backup }: Readonly<{ backup: InspectedBackup }>) {
  const { t, dateAndTime, number } = useTranslator();
  if ('encrypted' in backup)
    return (
      <p className="modal-text">
        {t('backups.summary.encrypted', { moment: dateAndTime(backup.createdAt) })}
      </p>
    );
  return (
    <div className="modal-text">
      <dl className="settings-facts card">
        <dt>{t('backups.summary.shop')}</dt>
        <dd translate="no">{backup.shop}</dd>
        <dt>{t('backups.summary.created')}</dt>
        <dd>{dateAndTime(backup.createdAt)}</dd>
        <dt>{t('shell.screens.jobs')}</dt>
        <dd>{number(backup.jobs)}</dd>
        <dt>{t('backups.summary.files')}</dt>
        <dd>{number(backup.files)}</dd>
      </dl>
      <MissingFiles backup={backup} />
      {backup.secrets !== 'none' && <p>{t(`backups.summary.${backup.secrets}`)}</p>}
    </div>
  );
}

export function MissingFiles({ backup: { missingFiles } }: Readonly<{ backup: Summary }>) {
  const { t } = useTranslator();
  if (missingFiles.length === 0) return null;
  return (
    <details className="backup-missing">
      <summary>{t('backups.summary.missing', { count: missingFiles.length })}</summary>
      <ul translate="no">
        {missingFiles.map(({ id, name }) => (
          <li key={id}>{name}</li>
        ))}
      </ul>
    </details>
  );
}
