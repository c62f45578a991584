import { firstRound, planAgenda, simulate } from '#shared/dispatch/simulation.ts';
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import type { LiveStatus, PlanInput } from '#shared/dispatch/model.ts';
import { drain } from '#shared/domain/steps.ts';
import { clearPlate } from '#shared/domain/testing/connected.ts';
import type { Farm, Policy } from './farm.ts';
import type { Id } from '#shared/domain/text.ts';

const IDLE: LiveStatus = { ...OFFLINE_REPORT, state: 'idle', stale: false };
const PRINTING: LiveStatus = { ...IDLE, state: 'printing' };

export const planInput = (farm: Farm): PlanInput => ({
  shop: farm.shop,
  now: farm.now,
  statuses: new Map(
    [...farm.shop.printers.values()].map(({ id, print, connection }) => [
      id,
      {
        ...(print === null ? IDLE : PRINTING),
        ...(connection && { toolMapping: connection.machine.toolMapping }),
      },
    ]),
  ),
});

/**
 * The operator does what Today asks: first the spool changes, and then the button of each plate, which starts the job
 * that it names. After each step, the leader starts what else it can.
 * @param check is called before each of these steps, and what it returns after it
 */
export function followingThePlan(check?: (farm: Farm) => (started: readonly Id[]) => void): Policy {
  function step(farm: Farm, act: () => readonly Id[]): void {
    const verify = check?.(farm);
    const started = act();
    verify?.(started);
  }
  const dispatch = (farm: Farm) =>
    step(farm, () =>
      drain(firstRound(planInput(farm))).starts.map(({ job, ...start }) => {
        farm.do({ type: 'job.dispatch', id: job, ...start });
        return start.printer;
      }),
    );
  const clear = (farm: Farm, printer: Id) =>
    step(farm, () => {
      const next = drain(planAgenda(planInput(farm))).next.get(printer);
      farm.do({ ...clearPlate(farm.shop, printer), resume: true });
      if (!next?.decision) return [];
      farm.do({ type: 'job.start', id: next.job, printer, decision: next.decision });
      return [printer];
    });
  return {
    visit(farm) {
      for (const { printer, loads } of drain(planAgenda(planInput(farm))).spoolChanges)
        for (const { spool, slot } of loads) farm.load(spool, printer, slot);
      for (const { id } of farm.idle()) {
        // One that has just cleared its own plate may have started along with another.
        if (farm.shop.printers.get(id)?.print !== null) continue;
        if (isConfirmed(farm, id)) farm.do({ ...clearPlate(farm.shop, id), resume: true });
        else clear(farm, id);
        dispatch(farm);
      }
    },
    dispatch,
    forecast: (farm) => drain(simulate(planInput(farm))).jobs,
  };
}

/** A plate that is recorded as clear has no button that names a job. */
const isConfirmed = ({ shop }: Farm, id: Id) => shop.printers.get(id)?.state === 'ready';

export const planner = followingThePlan();
