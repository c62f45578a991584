/** `GET /api/v2/dispatch` says why printers and jobs do not start automatically, and `/forecast` when jobs end. */
import type { DispatchStatus, JobForecasts } from '#shared/contract/dispatch.ts';
import { toReason } from '#shared/contract/preflight.ts';
import { formatObstacle, formatWait } from '#shared/dispatch/messages.ts';
import type { Agenda } from '#shared/dispatch/agenda.ts';
import { nearestOf } from '#shared/dispatch/waits.ts';
import { inQueueOrder } from '#shared/domain/jobs/queue.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import type { AuthorizedWorkstation } from '../../api/authorize.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { throwNoForecast, translatorFor } from './errors.ts';

export async function readForecast(workstation: AuthorizedWorkstation): Promise<JobForecasts> {
  const { jobs } = (await workstation.outlooks()) ?? throwNoForecast();
  const { shop } = workstation;
  const queue = [...shop.jobs.values()].sort(inQueueOrder);
  const translator = translatorFor(shop);
  const items = queue.flatMap(({ id, dueAt }) => {
    const outlook = jobs.get(id);
    if (outlook === undefined) return [];
    const { lateMs, obstacle, ...rest } = outlook;
    return {
      job: id,
      dueAt,
      ...rest,
      lateSeconds: lateMs === null ? null : Math.ceil(lateMs / 1_000),
      obstacle: obstacle && {
        code: obstacle.code,
        message: formatObstacle(translator, obstacle),
        blockers:
          obstacle.code === 'blocked'
            ? obstacle.blockers.map((blocker) => toReason(translator, blocker))
            : [],
      },
    };
  });
  return { items };
}

export async function readDispatch(workstation: Workstation): Promise<DispatchStatus> {
  const { agenda: plan } = (await workstation.forecasts.agenda()) ?? throwNoForecast();
  const { shop } = workstation;
  const translator = translatorFor(shop);
  const explain = (waits: Agenda['jobs']) =>
    [...waits].map(([id, wait]) => {
      const nearest = nearestOf(wait);
      return {
        id,
        code: wait.code,
        message: formatWait(translator, wait, plan.now),
        ...(nearest && {
          nearest: { ...nearest, blockers: nearest.blockers.map((blocker) => toReason(translator, blocker)) },
        }),
      };
    });
  return {
    paused: settingsOf(shop).dispatchPaused,
    printers: explain(plan.printers),
    jobs: explain(plan.jobs),
  };
}
