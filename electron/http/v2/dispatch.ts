/** `GET /api/v2/dispatch` says why printers and jobs do not start automatically. */
import type { DispatchStatus } from '../../../shared/contract/dispatch.ts';
import { formatWait } from '../../../shared/dispatch/messages.ts';
import { type Plan, planDispatch } from '../../../shared/dispatch/planner.ts';
import { settingsOf } from '../../../shared/domain/settings/schema.ts';
import { ENGLISH } from '../../../shared/i18n/translator.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import type { Workstation } from '../../api/workstation-interface.ts';

export async function readDispatch({ shop, printers }: Workstation): Promise<DispatchStatus> {
  const now = Date.now();
  const plan = await runInSlices(planDispatch({ shop, statuses: printers.statuses(), now }));
  const explain = (waits: Plan['jobs']) =>
    [...waits].map(([id, wait]) => ({ id, code: wait.code, message: formatWait(ENGLISH, wait, now) }));
  return {
    paused: settingsOf(shop).dispatchPaused,
    printers: explain(plan.printers),
    jobs: explain(plan.jobs),
  };
}
