/** The records, statuses and health from which the planner and `attentionItems` work. */
import { onlineIn } from '#shared/attention/parts.ts';
import { dispatchHalt, plausibleTime } from '#shared/contract/health-messages.ts';
import type { Printers, Workstation } from './workstation-interface.ts';

export type LiveSource = Pick<Workstation, 'shop' | 'health'> &
  Readonly<{ printers: Pick<Printers, 'statuses'> }>;

/** The tables are live, so use it at once. */
export function liveInput(workstation: LiveSource) {
  const health = workstation.health();
  return {
    shop: workstation.shop,
    statuses: workstation.printers.statuses(),
    health,
    now: plausibleTime(health, Date.now()),
    halt: dispatchHalt(health),
    isOnline: onlineIn(health),
  };
}
