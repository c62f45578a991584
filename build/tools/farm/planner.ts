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

/** Returns the printers that have started. */
const dispatch = (farm: Farm): Id[] =>
  drain(firstRound(planInput(farm))).starts.map(({ job, ...start }) => {
    farm.do({ type: 'job.dispatch', id: job, ...start });
    return start.printer;
  });

function confirm(farm: Farm, printer: Id): void {
  farm.do({ ...clearPlate(farm.shop, printer), resume: true });
}

/** The operator makes the spool changes that Today asks for. Each plate that they then confirm is dispatched at once. */
function policyOf(clear: (farm: Farm, printer: Id) => void, start: (farm: Farm) => void): Policy {
  return {
    visit(farm) {
      for (const { printer, loads } of drain(planAgenda(planInput(farm))).spoolChanges)
        for (const { spool, slot } of loads) farm.load(spool, printer, slot);
      for (const { id } of farm.idle()) {
        // One that has just cleared its own plate may have started along with another.
        if (farm.shop.printers.get(id)?.print !== null) continue;
        clear(farm, id);
        start(farm);
      }
    },
    dispatch: start,
    forecast: (farm) => drain(simulate(planInput(farm))).jobs,
  };
}

export const planner = policyOf(confirm, dispatch);

/**
 * The operator presses each plate's button, which starts the job that it names.
 * @param check is called before each step that may start something, and what it returns with the printers that did
 */
export function followingThePlan(check: (farm: Farm) => (started: readonly Id[]) => void): Policy {
  function press(farm: Farm, printer: Id): void {
    // A plate that is recorded as clear has no such button.
    if (farm.shop.printers.get(printer)?.state === 'ready') return confirm(farm, printer);
    const verify = check(farm);
    const next = drain(planAgenda(planInput(farm))).next.get(printer);
    confirm(farm, printer);
    if (!next?.decision) return;
    farm.do({ type: 'job.start', id: next.job, printer, decision: next.decision });
    verify([printer]);
  }
  return policyOf(press, (farm) => {
    const verify = check(farm);
    verify(dispatch(farm));
  });
}
