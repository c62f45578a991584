/**
 * Which heaters may be on at an automatic start. Any other heater that is on means that someone may be
 * working on the printer. The planner, preflight and the owner all use these rules. See
 * docs/development/printing.md#preflight.
 */
import type { Connection, Consent, Preheat } from '../printers/connection-schema.ts';
import type { MachineStatus } from './status.ts';

type Heater = MachineStatus['temperatures'][number];

export const NO_CONSENT: Consent = { targets: [], due: [] };

/**
 * The heaters that PrintRaft's own preheat has left on. Firmware may lower a target, but a higher target was
 * set by somebody else.
 */
export const heatedBy = <H extends Heater>(preheat: Preheat | undefined, heaters: readonly H[]): H[] =>
  heaters.filter(({ heater, target }) =>
    preheat?.targets.some((preheated) => preheated.heater === heater && target && target <= preheated.target),
  );

/**
 * Returns a heater that someone has turned on or up since the plate was confirmed or PrintRaft's print ended,
 * if any. It still counts after being turned off again, since that does not show that the person has left.
 */
export function unexpectedHeater(
  { consent = NO_CONSENT, preheat }: Connection,
  heaters: readonly Heater[],
): Heater | undefined {
  // The owner is about to read the heaters, and will accept whatever it finds.
  if (consent.due.length > 0) return undefined;
  const ours = heatedBy(preheat, heaters);
  const raised = heaters.find(
    (heater, index) => (heater.target ?? 0) > (consent.targets[index] ?? 0) && !ours.includes(heater),
  );
  return raised ?? consent.exceededBy;
}
