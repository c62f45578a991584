import { MonitorUp, TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { formatMembershipMessage } from '#shared/contract/membership-messages.ts';
import {
  formatHealthWarning,
  fullMembers,
  isCatchingUp,
  isOffline,
} from '#shared/contract/health-messages.ts';
import { Trans } from 'react-i18next';
import { DialogButton } from '../../components/dialog-button.tsx';
import { NetworkHelp } from '../../components/network-help.tsx';
import { Timestamp, Elapsed } from '../../components/time.tsx';
import { ToneIcon } from '../../components/tone-icon.tsx';
import { useHealthSummary } from '../../components/use-health-summary.ts';
import { useFreshness } from '../../store/replica/freshness-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useIsConnected, useReplica } from '../../store/replica/replica-store.ts';
import { formatHealthDetail } from '../../store/replica/format-health.ts';
import { Details } from './details.tsx';
import { ActionDialog } from './members/action-dialog.tsx';
import { Invitations } from './members/invitations.tsx';
import { useLagHistory } from './metrics/use-lag-history.ts';
import { WarningFix } from './warning-fix.tsx';
import { WorkstationCard } from './workstation-card.tsx';
import { Allowed } from '../../components/allowed.tsx';

/** Number of recent membership changes shown. */
const MAX_REASONS = 5;

/** Shop health, workstations and replication status. */
export function ComputerSettings() {
  const health = useReplica((replica) => replica.health);
  const connected = useIsConnected();
  const translator = useTranslator();
  const { t, number } = translator;
  const lags = useLagHistory();
  if (!health) return null;
  const { members, warnings, membership } = health;
  const reachable = members.filter((member) => !isOffline(member)).length;
  const summary =
    members.length > 1 &&
    t('shop.reachable', { reachable: number(reachable), number: number(members.length) });
  return (
    <>
      <header className="computers-head">
        <h2 className="section-title">{t('settings.sections.computers')}</h2>
        <p className="muted">{connected ? summary : t('shop.lastKnown')}</p>
        {membership !== null && (
          <DialogButton needs="workstations.manage" className="button" dialog={{ form: 'shop.invite' }}>
            <MonitorUp size={15} />
            {t('shop.add.open')}
          </DialogButton>
        )}
      </header>
      <HealthPanel />
      {warnings.length > 0 && (
        <section className="warnings" aria-label={t('shop.warnings')}>
          <h2 className="section-title">{t('shop.warnings')}</h2>
          <ul>
            {warnings.map((warning) => {
              const { message, help } = formatHealthWarning(translator, warning);
              return (
                <li key={message}>
                  <TriangleAlert size={15} className="tone" data-tone="warn" />
                  {message} {help}
                  {warning.code === 'diverged' && <ClearWarning id={warning.id} name={warning.name} />}
                  <WarningFix warning={warning} />
                </li>
              );
            })}
          </ul>
        </section>
      )}
      <section aria-label={t('settings.sections.computers')}>
        <div className="workstations">
          {members.map((member) => (
            <WorkstationCard
              key={member.id}
              member={member}
              members={membership === null ? null : members}
              connected={connected}
              isDiskFull={fullMembers(health).includes(member.name)}
              noQuorum={health.mode === 'readOnly' && !isCatchingUp(health)}
              lags={members.length === 1 ? [] : (lags.get(member.id) ?? [])}
            />
          ))}
        </div>
        {members.some(isOffline) && <NetworkHelp />}
        {membership !== null && members.length < 3 && (
          <p className="shop-explained">
            {t(members.length === 1 ? 'shop.more.one' : 'shop.more.two')}{' '}
            {t('shop.more.how', { shop: health.shop })}
          </p>
        )}
        {membership !== null && members.length > 1 && !members.some(({ pinned }) => pinned) && (
          <p className="shop-explained">{t('shop.more.alwaysOn')}</p>
        )}
        {members.length > 1 && <p className="muted shop-explained">{t('shop.explained')}</p>}
      </section>
      {membership !== null && <Invitations invitations={membership.invitations} />}
      {membership !== null && membership.reasons.length > 0 && (
        <section className="reasons" aria-label={t('shop.failoverHistory')}>
          <h2 className="section-title">{t('shop.failoverHistory')}</h2>
          <ul>
            {membership.reasons.slice(0, MAX_REASONS).map((reason, n) => (
              // Messages are not unique.
              <li key={`${n} ${reason.message}`}>{formatMembershipMessage(translator, reason)}</li>
            ))}
          </ul>
        </section>
      )}
      <Details health={health} />
    </>
  );
}

function HealthPanel() {
  const { t } = useTranslator();
  const healthSummary = useHealthSummary();
  const { tone, short } = healthSummary;
  const until = useFreshness((freshness) => freshness.until);
  return (
    <section className="health" data-tone={tone} aria-label={t('shop.health')}>
      <ToneIcon tone={tone} size={28} />
      <div>
        <p className="health-short">{short}</p>
        <p>{formatHealthDetail(healthSummary)}</p>
        {until !== null && (
          <p className="muted">
            <Trans
              t={t}
              i18nKey="shop.shownFrom"
              components={{ moment: <Timestamp at={until} />, since: <Elapsed at={until} /> }}
            />
          </p>
        )}
      </div>
    </section>
  );
}

/** Clears a warning about missing changes on every workstation, after confirmation. */
function ClearWarning({ id, name }: Readonly<{ id: string; name: string }>) {
  const { t } = useTranslator();
  const [isConfirming, setConfirming] = useState(false);
  return (
    <Allowed needs="workstations.manage">
      <button type="button" className="button" onClick={() => setConfirming(true)}>
        {t('shop.clearWarning.submit')}
      </button>
      {isConfirming && (
        <ActionDialog
          title={t('shop.clearWarning.title')}
          description={t('shop.clearWarning.description', { name })}
          submit={t('shop.clearWarning.submit')}
          action={{ action: 'clearWarning', id }}
          onClose={() => setConfirming(false)}
        />
      )}
    </Allowed>
  );
}
