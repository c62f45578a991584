/** Finds the conditions that `apply` cannot see, because they depend on live status or on the time. */
import { attentionsOf } from '../../shared/contract/attention.ts';
import { faultDetail, type PrinterStatus } from '../../shared/contract/printer-status.ts';
import type { InternalCommand } from '../../shared/domain/commands.ts';
import type { Shop } from '../../shared/domain/model.ts';
import { type EventType, isSubscribed, type NewEvent } from '../../shared/domain/notifications/schema.ts';
import { dueTasks } from '../../shared/domain/maintenance/due.ts';

/** Wi-Fi often drops for a moment, and the print carries on. */
const OFFLINE_GRACE_MS = 30_000;
/** Keeps a log entry small. The rest follow in the next one. */
const MAX_PER_COMMAND = 100;

type Statuses = ReadonlyMap<string, PrinterStatus>;
/** An alert's id and event. Without an event, the alert is neither raised nor cleared. */
type Condition = readonly [string, NewEvent | null];

function maintenance(shop: Shop, now: number): Condition[] {
  return dueTasks(shop, now).map(({ id, name, printer, sinceAt }) => {
    const data = {
      task: { id, name },
      printer: { id: printer, name: shop.printers.get(printer)?.name ?? printer },
    };
    return [`task/${id}/${sinceAt}`, { type: 'maintenance.due', data }];
  });
}

export class AlertMonitor {
  #offlineSince = new Map<string, number>();

  /** Returns the command that brings the `alerts` table up to date, or null if it is. `now` is in epoch ms. */
  check(shop: Shop, statuses: Statuses, now: number): InternalCommand | null {
    const isWanted = (type: EventType) => [...shop.channels.values()].some((one) => isSubscribed(one, type));
    const conditions = new Map([
      ...(isWanted('printer.attention') ? this.#printers(shop, statuses, now) : []),
      ...(isWanted('maintenance.due') ? maintenance(shop, now) : []),
    ]);
    const raise = [...conditions]
      .flatMap(([id, event]) => (event === null || shop.alerts.has(id) ? [] : [{ id, event }]))
      .slice(0, MAX_PER_COMMAND);
    const clear = [...shop.alerts.keys()].filter((id) => !conditions.has(id)).slice(0, MAX_PER_COMMAND);
    return raise.length + clear.length === 0 ? null : { type: 'alerts.update', raise, clear };
  }

  *#printers(shop: Shop, statuses: Statuses, now: number): Generator<Condition> {
    const offlineSince = this.#offlineSince;
    this.#offlineSince = new Map();
    for (const printer of shop.printers.values()) {
      const { id, name, connection } = printer;
      const status = statuses.get(id);
      // Losing sight of a printer, as in a failover, does not mean that it has recovered.
      if (connection !== null && (status?.stale !== false || status.state === 'offline'))
        for (const reason of ['error', 'paused', 'question', 'offline']) yield [`${reason}/${id}`, null];
      for (const reason of attentionsOf(printer, shop.prints.get(printer.print ?? ''), status)) {
        // The hold continues the error that caused it, unless a failed print has told of that.
        if (reason === 'fault' && shop.prints.get(connection?.lastPrint ?? '')?.outcome === 'failed')
          continue;
        const attention = reason === 'fault' ? 'error' : reason;
        const failure = attention === 'failed' ? connection?.failure : null;
        // A failed print has its own event.
        if (failure?.code === 'printFailed') continue;
        if (attention === 'offline') {
          const since = offlineSince.get(id) ?? now;
          this.#offlineSince.set(id, since);
          if (now - since < OFFLINE_GRACE_MS) continue;
        }
        const why = failure
          ? { reason: failure.code, detail: failure.detail }
          : { detail: faultDetail(reason === 'fault' ? (printer.fault ?? undefined) : status?.faults[0]) };
        yield [
          `${attention}/${id}`,
          { type: 'printer.attention', data: { printer: { id, name }, attention, ...why } },
        ];
      }
    }
  }
}
