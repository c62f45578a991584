import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { formatAddress } from '#shared/contract/address.ts';
import type { Health, Member } from '#shared/contract/health.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { Charts } from './metrics/charts.tsx';

/** Technical details. The only part of the UI that uses Raft terms. */
export function Details({ health }: Readonly<{ health: Health }>) {
  const { t, number } = useTranslator();
  const index = useReplica((replica) => replica.index);
  const { details, members } = health;
  const drops = Object.entries(details.drops).filter(([, count]) => count > 0);
  return (
    <details className="details" role="group" aria-label={t('shop.details.title')}>
      <summary>
        <ChevronRight size={15} />
        {t('shop.details.title')}
      </summary>
      <div className="details-body">
        <Charts details={details} />
        <dl className="facts">
          <Detail name={t('shop.details.node')} value={details.node} />
          <Detail name={t('shop.details.role')} value={details.role} />
          <Detail name={t('shop.details.term')} value={details.term} />
          <Detail
            name={t('shop.details.leader')}
            value={members.find(({ id }) => id === details.leader)?.name ?? details.leader}
          />
          <Detail name={t('shop.details.commitIndex')} value={details.commitIndex} />
          <Detail name={t('shop.details.appliedIndex')} value={details.appliedIndex} />
          <Detail name={t('shop.details.lastIndex')} value={details.lastIndex} />
          <Detail name={t('shop.details.snapshotIndex')} value={details.snapshotIndex} />
          <Detail name={t('shop.details.shownIndex')} value={index} />
          <Detail
            name={t('shop.details.damaged')}
            value={t(details.damaged ? 'shop.details.damagedYes' : 'shop.details.damagedNo')}
          />
          <Detail name={t('shop.details.cluster')} value={details.clusterId} />
          <Detail name={t('shop.details.digest')} value={details.digest} />
          <Detail name={t('shop.details.version')} value={__VERSION__} />
          <Detail
            name={t('shop.details.dropped')}
            value={
              drops.length === 0 ? (
                t('shop.details.nothing')
              ) : (
                // Untranslated, because these codes are the labels of the Prometheus metric.
                <code lang="en">
                  {drops.map(([reason, count]) => `${reason} ${number(count)}`).join(', ')}
                </code>
              )
            }
          />
        </dl>
        <div className="scroll-x" tabIndex={0} role="region" aria-label={t('shop.details.members')}>
          <table className="members">
            <thead>
              <tr>
                <th>{t('shop.details.member')}</th>
                <th>{t('shop.details.id')}</th>
                <th>{t('shop.details.role')}</th>
                <th>{t('shop.details.peerAddress')}</th>
                <th className="end">{t('shop.details.lag')}</th>
              </tr>
            </thead>
            <tbody>
              {members.map((member) => (
                <tr key={member.id}>
                  <th scope="row">{member.name}</th>
                  <td>{member.id}</td>
                  <td>{t(`shop.details.roles.${roleOf(member)}`)}</td>
                  <td>{member.peerAddress ? formatAddress(member.peerAddress) : '–'}</td>
                  <td className="end">{member.lag ?? '–'}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      </div>
    </details>
  );
}

function roleOf({ leader, voter }: Member): 'leader' | 'voter' | 'learner' {
  return leader ? 'leader' : voter ? 'voter' : 'learner';
}

function Detail({ name, value }: Readonly<{ name: string; value: ReactNode }>) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value === null || value === '' ? '–' : value}</dd>
    </div>
  );
}
