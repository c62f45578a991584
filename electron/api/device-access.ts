/**
 * Restricts a workstation for LAN devices: they can edit records, but membership changes require physical
 * access to a workstation.
 */
import { membershipRefusal } from '../../shared/contract/membership.ts';
import { membershipMessage } from '../../shared/contract/membership-messages.ts';
import type { Workstation } from './workstation-interface.ts';

const REFUSED = membershipRefusal('notFromDevices', membershipMessage('fromDevice'));

export function restrictForDevices(workstation: Workstation): Workstation {
  return {
    execute: (command, options) => workstation.execute(command, options),
    resultsByKeyPrefix: (prefix) => workstation.resultsByKeyPrefix(prefix),
    barrier: () => workstation.barrier(),
    manage: () => Promise.resolve(REFUSED),
    get shop() {
      return workstation.shop;
    },
    get appliedIndex() {
      return workstation.appliedIndex;
    },
    library: workstation.library,
    health: () => workstation.health(),
    watch: (watcher) => workstation.watch(watcher),
    watchHealth: (listener) => workstation.watchHealth(listener),
  };
}
