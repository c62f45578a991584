import { MonitorOff } from 'lucide-react';
import { useState } from 'react';
import type { UnjoinedState } from '#shared/contract/membership.ts';
import { formatMembershipMessage } from '#shared/contract/membership-messages.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import type { MembershipActionState } from '../../store/membership/membership-context.ts';

type FormerMemberProps = Readonly<{
  former: NonNullable<UnjoinedState['former']>;
  membershipAction: MembershipActionState;
}>;

/** Shown when this workstation has left or been removed from its shop. */
export function FormerMember({ former, membershipAction }: FormerMemberProps) {
  const translator = useTranslator();
  const { t } = translator;
  const [isConfirming, setConfirming] = useState(false);
  const { busy, errorMessage, manage } = membershipAction;
  return (
    <section className="card onboarding-attempt" aria-label={t('onboarding.former.title')}>
      <div className="onboarding-status">
        <MonitorOff size={22} />
        <h2>{former.shop}</h2>
        <p>{formatMembershipMessage(translator, former)}</p>
        <p className="muted">{t('onboarding.former.shopContinues')}</p>
      </div>
      {errorMessage !== null && <p role="alert">{errorMessage}</p>}
      <div className="onboarding-actions">
        <BusyButton kind="primary" busy={busy} onClick={() => setConfirming(true)}>
          {t('onboarding.former.ask')}
        </BusyButton>
      </div>
      {isConfirming && (
        <Modal
          title={t('onboarding.former.startOver')}
          description={t('onboarding.former.description')}
          onClose={() => setConfirming(false)}
        >
          <footer className="modal-foot">
            <CloseButton />
            <BusyButton
              kind="primary"
              busy={busy}
              onClick={() => void manage({ action: 'startOver' }).then(() => setConfirming(false))}
            >
              {t('onboarding.former.submit')}
            </BusyButton>
          </footer>
        </Modal>
      )}
    </section>
  );
}
