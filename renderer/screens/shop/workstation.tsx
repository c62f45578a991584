import { ExternalLink, MonitorCheck, MonitorX } from 'lucide-react';
import type { Member } from '../../../shared/contract/health.ts';
import { useWords } from '../../store/language.ts';
import { placeOf } from '../../view/health.ts';
import { stateWords } from '../../view/membership.ts';
import type { Lags } from '../../view/membership-lag.ts';
import { LagLine } from './lag-line.tsx';
import { MemberMenu } from './member-menu.tsx';

type WorkstationProps = Readonly<{
  member: Member;
  /** All members, or null if this client may not change membership. */
  members: readonly Member[] | null;
  /** Whether this page is connected to its workstation. */
  connected: boolean;
  /** Whether quorum is lost, so the lag is unknown. */
  cutOff: boolean;
  lags: Lags;
}>;

/** A workstation's reachability and replication status. */
export function Workstation({ member, members, connected, cutOff, lags }: WorkstationProps) {
  const words = useWords();
  const { t } = words;
  const { name, self, reachable, pinned, diskHangs } = member;
  const place = placeOf(member);
  const state = !connected ? 'unknown' : reachable && !diskHangs ? 'reachable' : 'silent';
  const Icon = state === 'reachable' ? MonitorCheck : MonitorX;
  return (
    <article
      className="card workstation"
      data-state={state}
      aria-label={t('shop.workstation.label', { name })}
    >
      <Icon aria-hidden size={22} />
      <div className="card-title">
        <h3>
          <span className="truncate">{name}</span>
          {self && <span className="tag">{t('shop.workstation.self')}</span>}
          {pinned && <span className="tag">{t('shop.workstation.pinned')}</span>}
        </h3>
        <p className="workstation-state">
          {connected ? stateWords(words, member, cutOff) : t('shop.workstation.unknown')}
        </p>
        {place !== null && (
          <p className="muted">
            {place.href === null ? (
              place.text
            ) : (
              <a href={place.href} target="_blank" rel="noreferrer">
                {place.text}
                <ExternalLink aria-hidden size={12} />
              </a>
            )}
          </p>
        )}
        {lags.length > 1 && <LagLine lags={lags} />}
      </div>
      {members !== null && <MemberMenu member={member} members={members} />}
    </article>
  );
}
