/**
 * Times how long each printer has gone unobserved. On the leader, it renews the confirmations of those that are seen and
 * reports the gaps. `apply` judges a gap by the clock, which may be wrong or be set, so this also measures it by the
 * computer's uptime.
 */
import type { LiveStatus } from '#shared/dispatch/model.ts';
import { isObserved } from '#shared/dispatch/planner.ts';
import { hasLapsed, MAX_UNOBSERVED_MS } from '#shared/domain/dispatch/rules.ts';
import type { Confirmation } from '#shared/domain/dispatch/schema.ts';
import { isSeenOff } from '#shared/domain/power/rules.ts';
import { willEject } from '#shared/domain/ejection/rules.ts';
import type { ShopAccess } from '../journal/journal.ts';

const RENEW_MS = 10_000;
/** A leader has committed the gaps that it knows of by then, or has been replaced. */
const COMMITTED_MS = 30_000;
/** A clock that stood still while its computer was off hides the outage until the computer has run for a whole lease. */
const JUST_BOOTED_MS = 2 * MAX_UNOBSERVED_MS;

export type ObserverPorts = Pick<ShopAccess, 'shop' | 'submit'> &
  Readonly<{
    self: string;
    leader: () => string | null;
    statuses: ReadonlyMap<string, LiveStatus & Readonly<{ file?: string | null }>>;
    /** Epoch ms. */
    now: () => number;
    /** If not, `now` only goes on from the log, and shows nothing of the time that this process was down. */
    isClockPlausible: () => boolean;
    /** Ms since the computer started, including any time asleep. */
    uptime: () => number;
  }>;

/** Times are uptimes. */
type Contact = {
  seenAt: number;
  /** The `seenAt` of the last gap that this process committed. It cannot know whether an earlier leader got to that. */
  reportedGap: number | null;
  /** The confirmation's latest renewal, and when it happened. */
  renewal: Readonly<{ observedAt: number; at: number }> | null;
};

export class Observer {
  readonly #ports: ObserverPorts;
  readonly #contacts = new Map<string, Contact>();
  /** The gaps that this leader has yet to commit. */
  readonly #lost = new Set<string>();
  /** The printers that the shop had when this process began, until it learns of a leader. */
  #inherited: readonly string[] | null = null;
  /** When this process first learnt of a leader. */
  #firstLeaderAt: number | null = null;
  #isSubmitting = false;

  constructor(ports: ObserverPorts) {
    this.#ports = ports;
  }

  /** How long ago a printer's confirmation was renewed or, without one, the printer was seen. Infinity if unknown. */
  unobservedMs(id: string): number {
    const uptime = this.#ports.uptime();
    return uptime - this.#observedAt(id, uptime);
  }

  /** Call several times a second, on every workstation. Calls may overlap, and never reject. */
  async tick(): Promise<void> {
    const { self, shop, submit } = this.#ports;
    const leader = this.#ports.leader();
    const now = this.#ports.now();
    const uptime = this.#ports.uptime();
    const ids = [...shop().printers.values()].flatMap(({ id, connection }) => (connection ? id : []));
    const seen: string[] = [];
    const lapsed: string[] = [];
    let isDue = false;
    for (const id of ids) {
      const ageMs = uptime - this.#observedAt(id, uptime);
      const lease = this.#leaseOf(id);
      const contact = this.#contactOf(id, uptime);
      const isSeen = this.#isSeen(id);
      if (lease === null) {
        if (ageMs > MAX_UNOBSERVED_MS && contact.reportedGap !== contact.seenAt) this.#lost.add(id);
      } else if (ageMs > MAX_UNOBSERVED_MS || hasLapsed(lease, now)) lapsed.push(id);
      else if (isSeen) {
        seen.push(id);
        isDue ||= lease.observedBy === null || Math.max(ageMs, Math.abs(now - lease.observedAt)) >= RENEW_MS;
      }
      if (isSeen) contact.seenAt = uptime;
    }
    this.#inherited ??= ids;
    if (leader === null) return;
    // If the first leader is this one, the shop may have been down. Only a confirmation shows that it was not for long.
    const showsShortGap = (id: string) => {
      const lease = lapsed.includes(id) ? null : this.#leaseOf(id);
      return lease !== null && (lease.observedBy?.workstation === self || this.#canDate(lease));
    };
    if (uptime < JUST_BOOTED_MS || !this.#inherited.some(showsShortGap))
      for (const id of this.#inherited) this.#lost.add(id);
    this.#inherited = [];
    this.#firstLeaderAt ??= uptime;
    // A follower may have missed what the leader saw. But the first leader may fail before it has committed the outage.
    if (leader !== self) {
      if (uptime - this.#firstLeaderAt >= COMMITTED_MS) this.#lost.clear();
      return;
    }
    const lost = [...new Set([...lapsed, ...this.#lost])];
    const ejecting = ids.flatMap((id) => this.#resumedEjection(id));
    if (this.#isSubmitting || (!isDue && lost.length + ejecting.length === 0)) return;
    this.#isSubmitting = true;
    const gaps = lost.map((id) => [this.#contactOf(id, uptime), this.#contactOf(id, uptime).seenAt] as const);
    try {
      const observedBy = { workstation: self, uptimeMs: Math.floor(uptime) };
      await submit({
        type: 'printer.observe',
        seen,
        lost,
        ...(ejecting.length > 0 && { ejecting }),
        at: now,
        observedBy,
      });
      for (const id of lost) this.#lost.delete(id);
      for (const [contact, seenAt] of gaps)
        if (uptime - seenAt > MAX_UNOBSERVED_MS) contact.reportedGap = seenAt;
    } catch {
      // There is no majority. The next tick tries again.
    } finally {
      this.#isSubmitting = false;
    }
  }

  #isSeen(id: string): boolean {
    const printer = this.#ports.shop().printers.get(id);
    const status = this.#ports.statuses.get(id);
    return (printer !== undefined && isSeenOff(printer, status)) || isObserved(status);
  }

  /** The confirmation on which a start may yet rest. */
  #leaseOf(id: string): Confirmation | null {
    const { printers, prints } = this.#ports.shop();
    const printer = printers.get(id);
    const confirmation = printer?.connection?.confirmation;
    if (printer?.state !== 'ready' || confirmation?.voided !== null) return null;
    const { usedBy } = confirmation;
    const print = prints.get(usedBy ?? '');
    return usedBy === null || print?.attempt?.state === 'uploading' || willEject(print) ? confirmation : null;
  }

  /** The print that is to eject its part, if a gap has voided its confirmation and it is seen running again. */
  #resumedEjection(id: string): string[] {
    const { printers, prints } = this.#ports.shop();
    const { voided, usedBy } = printers.get(id)?.connection?.confirmation ?? {};
    const print = prints.get(usedBy ?? '');
    const status = this.#ports.statuses.get(id);
    if (voided !== 'unobserved' || print?.attempt?.state !== 'printing' || !willEject(print)) return [];
    return isObserved(status) && status.state === 'printing' && status.file === print.attempt.fileName
      ? [print.id]
      : [];
  }

  /**
   * Whether the clock tells the age of a lease from before this process. It may have been set back by too little to be
   * implausible, and a lease that no leader got to renew may be the last thing before an outage.
   */
  #canDate({ observedAt, observedBy }: Confirmation): boolean {
    const { isClockPlausible, now } = this.#ports;
    return observedBy !== null && isClockPlausible() && now() > observedAt - RENEW_MS;
  }

  #contactOf(id: string, uptime: number): Contact {
    const contact = this.#contacts.get(id) ?? {
      seenAt: uptime,
      reportedGap: null,
      renewal: null,
    };
    this.#contacts.set(id, contact);
    return contact;
  }

  #observedAt(id: string, uptime: number): number {
    const isFirst = !this.#contacts.has(id);
    const lease = this.#leaseOf(id);
    const contact = this.#contactOf(id, uptime);
    if (lease === null) return contact.seenAt;
    const { observedAt, observedBy } = lease;
    // A lower uptime means that the computer has restarted, after any time at all.
    if (observedBy?.workstation === this.#ports.self)
      return observedBy.uptimeMs <= uptime ? observedBy.uptimeMs : -Infinity;
    if (contact.renewal?.observedAt !== observedAt) {
      // Only the clock can date a renewal from before this process.
      const byClock = Math.min(this.#ports.now() - observedAt, MAX_UNOBSERVED_MS - RENEW_MS);
      const trustsClock = uptime >= JUST_BOOTED_MS && this.#canDate(lease);
      const ageMs = !isFirst ? 0 : trustsClock ? byClock : Infinity;
      contact.renewal = { observedAt, at: uptime - Math.max(0, ageMs) };
    }
    return contact.renewal.at;
  }
}
