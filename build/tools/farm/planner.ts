import { todo } from '../../../shared/dispatch/forecast.ts';
import { OFFLINE_REPORT } from '../../../shared/contract/printer-status.ts';
import type { LiveStatus, PlanInput } from '../../../shared/dispatch/model.ts';
import { planDispatch } from '../../../shared/dispatch/planner.ts';
import { drain } from '../../../shared/domain/steps.ts';
import { clearPlate } from '../../../shared/domain/testing/connected.ts';
import type { Farm, Policy } from './week.ts';

const IDLE: LiveStatus = { ...OFFLINE_REPORT, state: 'idle', stale: false };

export const planInput = (farm: Farm): PlanInput => ({
  shop: farm.shop,
  now: farm.now,
  statuses: new Map(
    farm
      .idle()
      .map(({ id, connection }) => [
        id,
        { ...IDLE, ...(connection && { toolMapping: connection.machine.toolMapping }) },
      ]),
  ),
});

/** The operator makes the spool changes on the to-do list. Each plate that they then confirm is dispatched at once. */
export const planner: Policy = (farm) => {
  for (const { printer, loads } of drain(todo(planInput(farm))).spoolChanges)
    for (const { spool, slot } of loads) farm.load(spool, printer, slot);
  for (const { id } of farm.idle()) {
    farm.do({ ...clearPlate(farm.shop, id), resume: true });
    for (const { job, ...start } of drain(planDispatch(planInput(farm))).starts)
      farm.do({ type: 'job.dispatch', id: job, ...start });
  }
};
