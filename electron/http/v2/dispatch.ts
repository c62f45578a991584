/** `GET /api/v2/dispatch` says why printers and jobs do not start automatically. */
import type { DispatchStatus } from '../../../shared/contract/dispatch.ts';
import { dispatchHalt, plausibleTime } from '../../../shared/contract/health-messages.ts';
import { toReason } from '../../../shared/contract/preflight.ts';
import { formatWait } from '../../../shared/dispatch/messages.ts';
import { type Plan, planDispatch } from '../../../shared/dispatch/planner.ts';
import { settingsOf } from '../../../shared/domain/settings/schema.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { translatorFor } from './errors.ts';

export async function readDispatch(workstation: Workstation): Promise<DispatchStatus> {
  const { shop, printers } = workstation;
  const health = workstation.health();
  const [now, halt] = [plausibleTime(health, Date.now()), dispatchHalt(health)];
  const plan = await runInSlices(planDispatch({ shop, statuses: printers.statuses(), now, halt }));
  const translator = translatorFor(shop);
  const explain = (waits: Plan['jobs']) =>
    [...waits].map(([id, wait]) => {
      const nearest = 'nearest' in wait ? wait.nearest : undefined;
      return {
        id,
        code: wait.code,
        message: formatWait(translator, wait, now),
        ...(nearest && {
          nearest: { ...nearest, blockers: nearest.blockers.map((one) => toReason(translator, one)) },
        }),
      };
    });
  return {
    paused: settingsOf(shop).dispatchPaused,
    printers: explain(plan.printers),
    jobs: explain(plan.jobs),
  };
}
