/** What a workstation offers once it learns that the shop was recovered without it. */
import { Archive } from 'lucide-react';
import { create } from 'zustand';
import { createJSONStorage, persist } from 'zustand/middleware';
import { BusyButton } from '../../components/busy-button.tsx';
import { FormError } from '../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { useMembershipAction } from '../../store/membership/membership-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { ActionDialog } from '../shop/members/action-dialog.tsx';

/** Persisted, because joining a shop with people reloads the page. */
const useKeptRecords = create<Readonly<{ folder: string | null }>>()(
  persist((): { folder: string | null } => ({ folder: null }), {
    name: 'printraft.keptRecords',
    storage: createJSONStorage(() => sessionStorage),
  }),
);

export function RejoinDialog() {
  const { t } = useTranslator();
  const { busy, errorMessage, manage } = useMembershipAction();
  // Leaving the old shop closes the dialog.
  const rejoin = async () => {
    const result = await manage({ action: 'rejoin' });
    if (result.ok) useKeptRecords.setState({ folder: result.archive ?? null });
  };
  return (
    <Modal title={t('recovery.rejoin.title')} onClose={closeDialog}>
      <div className="modal-text">
        <h3>{t('recovery.rejoin.review')}</h3>
        <p>{t('recovery.rejoin.reviewHelp')}</p>
        <div className="button-row">
          <a href="#/activity" className="button" onClick={closeDialog}>
            {t('recovery.rejoin.showActivity')}
          </a>
        </div>
        <h3>{t('recovery.rejoin.then')}</h3>
        <p>{t('recovery.rejoin.thenHelp')}</p>
      </div>
      <FormError message={errorMessage} />
      <footer className="modal-foot">
        <CloseButton />
        <BusyButton kind="primary" busy={busy} onClick={() => void rejoin()}>
          {t('recovery.rejoin.submit')}
        </BusyButton>
      </footer>
    </Modal>
  );
}

export function StaySeparateDialog() {
  const { t } = useTranslator();
  return (
    <ActionDialog
      title={t('recovery.separate.title')}
      description={t('recovery.separate.description')}
      submit={t('recovery.separate.submit')}
      action={{ action: 'staySeparate' }}
      onClose={closeDialog}
    />
  );
}

/** Says where the records from before rejoining are, until it is dismissed. */
export function KeptRecordsNotice() {
  const { t } = useTranslator();
  const { folder } = useKeptRecords();
  if (folder === null) return null;
  return (
    <section className="join-request" aria-label={t('recovery.rejoin.keptTitle')}>
      <Archive size={20} />
      <p className="join-request-text">
        {t('recovery.rejoin.kept')}{' '}
        <code className="settings-path" translate="no">
          {folder}
        </code>
      </p>
      <button type="button" className="button" onClick={() => useKeptRecords.setState({ folder: null })}>
        {t('components.dismiss')}
      </button>
    </section>
  );
}
