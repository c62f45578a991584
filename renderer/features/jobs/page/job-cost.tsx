import { useMemo } from 'react';
import type { Cost, ReportQuery } from '#shared/contract/reports.ts';
import { estimateCost } from '#shared/domain/prints/job-cost.ts';
import { sharesOf } from '#shared/domain/jobs/parts.ts';
import { isCovered } from '#shared/domain/jobs/schema.ts';
import type { Job } from '#shared/domain/model.ts';
import { dayOf } from '#shared/i18n/zoned-time.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useShopSettings, useTable } from '../../../store/replica/replica-store.ts';
import { useDeepSelector } from '../../../store/replica/use-deep-selector.ts';
import { useOutlook } from '../../dispatch/plan-store.ts';
import { CostGaps } from '../../reports/cost-gaps.tsx';
import { useReportFormats } from '../../reports/formats.ts';
import { useReport } from '../../reports/use-report.ts';
import { partsOf } from '../list-selectors.ts';

const KINDS = ['materialCost', 'machineCost', 'energyCost', 'totalCost'] as const;
const NOTHING: Cost = { cents: 0, complete: true };

const add = (a: Cost, b: Cost): Cost => {
  const cents = (a.cents ?? 0) + (b.cents ?? 0);
  const complete = a.complete && b.complete;
  return { cents: complete || cents > 0 ? cents : null, complete };
};

/** What the job's prints have cost, as in Reports, and what the whole job is expected to cost. */
export function JobCost({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const { currency, timeZone } = useShopSettings();
  const { cost } = useReportFormats(currency);
  const prints = useTable('prints');
  const ended = useDeepSelector(() =>
    [...prints.values()].filter(
      (print) => print.endedAt !== null && sharesOf(print).some((share) => share.job === job.id),
    ),
  );
  const hasPrinted = ended.length > 0 || (job.completedAt !== null && job.print !== null);
  const query = useMemo((): ReportQuery | undefined => {
    // A print from before the job was created may have been assigned to it.
    const since = Math.min(job.createdAt, ...ended.map(({ startedAt }) => startedAt));
    const from = dayOf(Math.max(0, since - DAY_MS), timeZone);
    return hasPrinted ? { job: job.id, from, by: 'job', sort: 'name', order: 'asc', limit: 1 } : undefined;
  }, [job.id, job.createdAt, ended, hasPrinted, timeZone]);
  const { report, failed } = useReport(query);
  const printer = useOutlook(job.id)?.next?.printer;
  const left = useDeepSelector(({ tables }) => estimateCost(tables, job, printer));
  const isOpen = job.completedAt === null;
  // Another job's plate may make all its parts.
  if (!hasPrinted && (!isOpen || (job.running === 0 && isCovered(job)))) return null;

  const spent = (kind: (typeof KINDS)[number]) => (hasPrinted ? report?.total[kind] : NOTHING);
  const whole = (kind: (typeof KINDS)[number]) => {
    const past = spent(kind);
    return past && add(past, left[kind]);
  };
  const format = (amount: Cost | undefined) => (amount ? cost(amount) : failed ? t('reports.unknown') : '…');
  const total = whole('totalCost');
  const parts = isOpen ? partsOf(job) - job.coveredParts : job.goodParts;
  return (
    <section className="card page-part" aria-labelledby="job-cost">
      <h2 id="job-cost">{t('jobs.cost.title')}</h2>
      <table className="job-cost">
        {isOpen && (
          <thead>
            <tr>
              <td />
              {hasPrinted && <th scope="col">{t('jobs.cost.soFar')}</th>}
              <th scope="col">{t('jobs.cost.expected')}</th>
            </tr>
          </thead>
        )}
        <tbody>
          {KINDS.map((kind) => (
            <tr key={kind} data-kind={kind}>
              <th scope="row">{t(`jobs.cost.${kind}`)}</th>
              {isOpen && hasPrinted && <td>{format(spent(kind))}</td>}
              <td>{format(whole(kind))}</td>
            </tr>
          ))}
          {parts > 1 && total && total.cents !== null && (
            <tr>
              <th scope="row">{t('jobs.cost.perPart')}</th>
              {isOpen && hasPrinted && <td />}
              <td>{cost({ ...total, cents: total.cents / parts })}</td>
            </tr>
          )}
        </tbody>
      </table>
      {total?.complete === false && <CostGaps jobs={[job.id]} open={isOpen ? [job] : []} printer={printer} />}
    </section>
  );
}
