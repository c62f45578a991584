import { Check, MonitorUp, X } from 'lucide-react';
import { Trans } from 'react-i18next';
import { useState } from 'react';
import type { JoinRequest } from '#shared/contract/membership.ts';
import { BusyButton } from '../components/busy-button.tsx';
import { useTranslator } from '../store/preferences/language-store.ts';
import { useMembershipAction } from '../store/membership/membership-context.ts';
import { useReplica } from '../store/replica/replica-store.ts';
import { groupDigits } from '../features/onboarding/format-onboarding.ts';

/** Pending join requests. Shown on every screen because they expire within minutes. */
export function JoinRequests() {
  const requests = useReplica(({ health }) => health?.membership?.requests) ?? [];
  return (
    // Screen readers only announce a live region that existed before its content.
    <div role="status" className="join-requests">
      {requests.map((request) => (
        <Request key={request.id} request={request} />
      ))}
    </div>
  );
}

// `Trans` drops the children of self-closing tags, so these take their text as a prop.
const Name = ({ text }: Readonly<{ text: string }>) => <strong>{text}</strong>;
const Host = ({ text }: Readonly<{ text: string }>) => <span className="muted">{text}</span>;

function Request({ request }: Readonly<{ request: JoinRequest }>) {
  const { t } = useTranslator();
  const { busy, errorMessage, manage } = useMembershipAction();
  const { id, name, host, digits } = request;
  const [approved, setApproved] = useState(false);
  const approve = async () => setApproved((await manage({ action: 'approve', id })).ok);
  return (
    <section className="join-request" aria-label={t('shell.join.label', { name })}>
      <MonitorUp size={22} />
      <div className="join-request-text">
        <p>
          <Trans
            t={t}
            i18nKey="shell.join.wants"
            components={{
              name: <Name text={name} />,
              host: <Host text={t('shell.join.from', { host })} />,
            }}
          />
        </p>
        <p className="muted">{approved ? t('shell.join.approved', { name }) : t('shell.join.compare')}</p>
        {errorMessage !== null && <p role="alert">{errorMessage}</p>}
      </div>
      <p className="join-digits" aria-label={t('shell.join.digits', { digits: digits.split('').join(' ') })}>
        {groupDigits(digits)}
      </p>
      <div className="join-request-actions">
        <BusyButton
          kind="primary"
          busy={busy || approved}
          icon={<Check size={15} />}
          onClick={() => void approve()}
        >
          {t('shell.join.approve')}
        </BusyButton>
        <BusyButton busy={busy} icon={<X size={15} />} onClick={() => void manage({ action: 'decline', id })}>
          {t('shell.join.decline')}
        </BusyButton>
      </div>
    </section>
  );
}
