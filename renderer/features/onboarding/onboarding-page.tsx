import { CircleAlert, TriangleAlert } from 'lucide-react';
import { useEffect } from 'react';
import type { UnjoinedState } from '#shared/contract/membership.ts';
import { formatHealthWarning } from '#shared/contract/health-messages.ts';
import { useHealthSummary } from '../../components/use-health-summary.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useIsConnected, useReplica } from '../../store/replica/replica-store.ts';
import { useMembershipAction } from '../../store/membership/membership-context.ts';
import { FormerMember } from './former-member.tsx';
import { OnboardingHeader } from './onboarding-header.tsx';
import { Welcome } from './welcome.tsx';
import { KeptRecordsNotice } from '../recovery/rejoin.tsx';

type OnboardingPageProps = Readonly<{ unjoined: UnjoinedState }>;

/** Replaces the whole UI while this workstation is not in a shop. */
export function OnboardingPage({ unjoined }: OnboardingPageProps) {
  const translator = useTranslator();
  const { t } = translator;
  const warnings = useReplica(({ health }) => health?.warnings) ?? [];
  const connected = useIsConnected();
  const { message } = useHealthSummary();
  const membershipAction = useMembershipAction();
  const { former } = unjoined;
  const title = t(former === null ? 'onboarding.title' : 'onboarding.former.title');
  useEffect(() => {
    document.title = `${title} · PrintRaft`;
  }, [title]);
  return (
    <main className="onboarding" tabIndex={-1}>
      <OnboardingHeader title={title} />
      {!connected && (
        <p className="onboarding-message" role="alert">
          <CircleAlert size={16} />
          {message}
        </p>
      )}
      {warnings
        .map((warning) => formatHealthWarning(translator, warning))
        .map(({ message, help }) => (
          <p key={message} className="onboarding-warning">
            <TriangleAlert size={15} className="tone" data-tone="warn" />
            {`${message} ${help}`}
          </p>
        ))}
      {former === null ? (
        <Welcome unjoined={unjoined} membershipAction={membershipAction} />
      ) : (
        <FormerMember former={former} membershipAction={membershipAction} />
      )}
      <KeptRecordsNotice />
    </main>
  );
}
