import { Check, CircleAlert, LoaderCircle } from 'lucide-react';
import type { JoinProgress as JoinState } from '#shared/contract/membership.ts';
import { formatMembershipMessage } from '#shared/contract/membership-messages.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { NetworkHelp } from '../../components/network-help.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import type { MembershipActionState } from '../../store/membership/membership-context.ts';
import { groupDigits } from './format-onboarding.ts';

type JoinProgressProps = Readonly<{
  joining: Exclude<JoinState, { phase: 'idle' }>;
  membershipAction: MembershipActionState;
}>;

/** Shows the state of the current join attempt. */
export function JoinProgress({ joining, membershipAction }: JoinProgressProps) {
  const { t } = useTranslator();
  const { busy, errorMessage, manage } = membershipAction;
  const cancel = () => void manage({ action: 'cancel' });
  return (
    <section className="card onboarding-attempt" aria-label={t('onboarding.joining.title')}>
      <div role="status" className="onboarding-status">
        <JoinStatus joining={joining} />
      </div>
      {joining.phase === 'connecting' && <NetworkHelp />}
      {errorMessage !== null && <p role="alert">{errorMessage}</p>}
      <div className="onboarding-actions">
        {joining.phase === 'compare' && !joining.confirmed && (
          <BusyButton
            kind="primary"
            busy={busy}
            icon={<Check size={15} />}
            onClick={() => void manage({ action: 'confirm' })}
          >
            {t('onboarding.joining.same')}
          </BusyButton>
        )}
        <BusyButton busy={busy} onClick={cancel}>
          {t(joining.phase === 'failed' ? 'onboarding.joining.back' : 'onboarding.joining.cancel')}
        </BusyButton>
      </div>
    </section>
  );
}

function JoinStatus({ joining }: Pick<JoinProgressProps, 'joining'>) {
  const translator = useTranslator();
  switch (joining.phase) {
    case 'connecting':
      return (
        <>
          <LoaderCircle size={22} className="spin" />
          <p>{formatMembershipMessage(translator, joining)}</p>
        </>
      );
    case 'failed':
      return (
        <>
          <CircleAlert size={22} className="tone" data-tone="bad" />
          <p>{formatMembershipMessage(translator, joining)}</p>
        </>
      );
    case 'compare':
      return <CompareCodes {...joining} />;
  }
}

function CompareCodes({ shop, member, digits, confirmed }: Extract<JoinState, { phase: 'compare' }>) {
  const { t } = useTranslator();
  return (
    <>
      <h2>{shop}</h2>
      <p
        className="onboarding-digits"
        aria-label={t('onboarding.joining.digits', { digits: digits.split('').join(' ') })}
      >
        {groupDigits(digits)}
      </p>
      {confirmed ? (
        <p>
          <LoaderCircle size={16} className="spin" /> {t('onboarding.joining.waiting', { member })}
        </p>
      ) : (
        <p>{t('onboarding.joining.compare', { member })}</p>
      )}
    </>
  );
}
