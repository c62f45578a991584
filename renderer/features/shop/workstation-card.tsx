import { ExternalLink, MonitorCheck, MonitorX } from 'lucide-react';
import type { Member } from '#shared/contract/health.ts';
import { isOverLan } from '../../lib/browser.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { getMemberAddress } from '../../store/replica/format-health.ts';
import { formatMemberStatus } from './format-membership.ts';
import type { Lags } from './lag-history.ts';
import { LagSparkline } from './metrics/lag-sparkline.tsx';
import { MemberMenu } from './members/member-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';

type WorkstationCardProps = Readonly<{
  member: Member;
  /** All members, or null if this client may not change membership. */
  members: readonly Member[] | null;
  /** Whether this page is connected to its workstation. */
  connected: boolean;
  /** Whether quorum is lost, so the lag is unknown. */
  noQuorum: boolean;
  isDiskFull: boolean;
  lags: Lags;
}>;

/** A workstation's reachability and replication status. */
export function WorkstationCard({
  member,
  members,
  connected,
  noQuorum,
  isDiskFull,
  lags,
}: WorkstationCardProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { name, self, reachable, pinned, diskStalled } = member;
  const address = getMemberAddress(member);
  const state = !connected ? 'unknown' : reachable && !diskStalled ? 'reachable' : 'silent';
  const Icon = state === 'reachable' ? MonitorCheck : MonitorX;
  return (
    <article
      className="card workstation"
      data-state={state}
      aria-label={t('shop.workstation.label', { name })}
    >
      <Icon size={22} />
      <div className="card-title">
        <h3>
          <span>{name}</span>
          {self && !isOverLan() && <span className="tag">{t('shop.workstation.self')}</span>}
          {pinned && <span className="tag">{t('shop.workstation.pinned')}</span>}
        </h3>
        <p className="workstation-state">
          {connected
            ? formatMemberStatus(translator, member, noQuorum, isDiskFull)
            : t('shop.workstation.unknown')}
        </p>
        {address !== null && (
          <p className="muted">
            {/* Over the LAN (HTTPS), a loopback link would point at the tablet itself. */}
            {address.href === null || isOverLan() ? (
              address.text
            ) : (
              <a href={address.href} target="_blank" rel="noreferrer">
                {address.text}
                <ExternalLink size={12} />
              </a>
            )}
          </p>
        )}
        {pinned && <p className="muted">{t('shop.workstation.afterRestart')}</p>}
        {lags.length > 1 && <LagSparkline lags={lags} />}
      </div>
      {members !== null && (
        <Allowed needs="workstations.manage">
          <MemberMenu member={member} members={members} />
        </Allowed>
      )}
    </article>
  );
}
