import { useState } from 'react';
import type { BackupAction } from '#shared/contract/backups.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { settingsHref } from '../../shell/route.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { showMessage } from '../../store/ui-store.ts';

/** The answers to Today's request for another place for the backups. */
export function BackupPlaceAnswers() {
  const { t } = useTranslator();
  const { inApp, send } = useClients().backups;
  const [pending, setPending] = useState<BackupAction['action'] | null>(null);
  const answer = async (request: BackupAction) => {
    setPending(request.action);
    const result = await send(request);
    setPending(null);
    if (!result.ok) showMessage('page', result.message);
  };
  return (
    <>
      {inApp ? (
        <BusyButton busy={pending === 'chooseFolder'} onClick={() => void answer({ action: 'chooseFolder' })}>
          {t('backups.folder.change')}
        </BusyButton>
      ) : (
        <a className="button" href={settingsHref('backups')}>
          {t('backups.folder.change')}
        </a>
      )}
      <BusyButton
        busy={pending === 'configure'}
        onClick={() => void answer({ action: 'configure', change: { copiedElsewhere: true } })}
      >
        {t('backups.folder.copiedElsewhere')}
      </BusyButton>
    </>
  );
}
