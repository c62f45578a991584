/**
 * Measures how long each printer has gone unobserved. On the leader, it also renews the plate confirmations of observed
 * printers, and commits gaps in observation. `apply` judges a gap by the wall clock, which may be wrong or be changed,
 * so this class also measures gaps by the computer's uptime.
 */
import type { LiveStatus } from '#shared/dispatch/model.ts';
import { isObserved } from '#shared/dispatch/planner.ts';
import { hasLapsed, MAX_UNOBSERVED_MS } from '#shared/domain/machines/confirmation.ts';
import type { Confirmation } from '#shared/domain/dispatch/schema.ts';
import { isSeenOff } from '#shared/domain/machines/power.ts';
import { willEject } from '#shared/domain/ejection/rules.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { ShopAccess } from '../outbox/outbox.ts';

const RENEW_MS = 10_000;
/** Within this time, the first leader has either committed the gaps that it knows of or been replaced. */
const COMMITTED_MS = 30_000;
/**
 * Below this uptime, the clock is not trusted to date a lease. A clock that stood still while the computer was off
 * hides the outage until the computer has run for a whole lease.
 */
const JUST_BOOTED_MS = 2 * MAX_UNOBSERVED_MS;

export type ObserverPorts = Pick<ShopAccess, 'shop' | 'submit'> &
  Readonly<{
    self: string;
    leader: () => string | null;
    statuses: ReadonlyMap<string, LiveStatus & Readonly<{ file?: string | null }>>;
    /** Epoch ms. */
    now: () => number;
    /** While this is false, `now` only counts on from the log's last time, and omits this process's downtime. */
    isClockPlausible: () => boolean;
    /** Ms since the computer started, including any time asleep. */
    uptime: () => number;
  }>;

/** What this process has observed of one printer. Times are the computer's uptime in ms. */
type Contact = {
  /** When the printer was last observed, or when this process first learnt of it. */
  seenAt: number;
  /**
   * The `seenAt` of the last gap that this process committed, or null. It cannot know whether an earlier leader
   * committed a gap.
   */
  reportedGap: number | null;
  /** The confirmation's latest renewal: its `observedAt` in the log, and the uptime `at` which it happened. */
  renewal: Readonly<{ observedAt: number; at: number }> | null;
};

export class Observer {
  readonly #ports: ObserverPorts;
  readonly #contacts = new Map<string, Contact>();
  /** The ids of the printers with a gap in observation that has yet to be committed. */
  readonly #lost = new Set<string>();
  /** The ids of the printers that the shop had at the first tick. Null before it, and empty once a leader is known. */
  #inherited: readonly string[] | null = null;
  /** The uptime at which this process first learnt of a leader, or null. */
  #firstLeaderAt: number | null = null;
  #isSubmitting = false;

  constructor(ports: ObserverPorts) {
    this.#ports = ports;
  }

  /** Ms since a printer's confirmation was renewed or, if it has none, since it was seen. Infinity if unknown. */
  unobservedMs(id: string): number {
    const uptime = this.#ports.uptime();
    return uptime - this.#observedAt(id, uptime);
  }

  /** Call each second and soon after any change, on every workstation. Calls may overlap, and never reject. */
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
    // If this workstation is the first leader, the whole shop may have been down. Only a recent confirmation shows that
    // the outage was short.
    const showsShortGap = (id: string) => {
      const lease = lapsed.includes(id) ? null : this.#leaseOf(id);
      return lease !== null && (lease.observedBy?.workstation === self || this.#canDate(lease));
    };
    if (uptime < JUST_BOOTED_MS || !this.#inherited.some(showsShortGap))
      for (const id of this.#inherited) this.#lost.add(id);
    this.#inherited = [];
    this.#firstLeaderAt ??= uptime;
    // A follower's gaps may be false, because the leader may have seen the printer. It keeps them for a while in case
    // the first leader fails before it has committed the outage.
    if (leader !== self) {
      if (uptime - this.#firstLeaderAt >= COMMITTED_MS) this.#lost.clear();
      return;
    }
    const lost = distinct([...lapsed, ...this.#lost]);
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

  /** Returns the printer's plate confirmation if a start may still rely on it, and otherwise null. */
  #leaseOf(id: string): Confirmation | null {
    const { printers, prints } = this.#ports.shop();
    const printer = printers.get(id);
    const confirmation = printer?.connection?.confirmation;
    if (printer?.state !== 'ready' || confirmation?.voided !== null) return null;
    const { usedBy } = confirmation;
    const print = prints.get(usedBy);
    return usedBy === null || print?.attempt?.state === 'uploading' || willEject(print) ? confirmation : null;
  }

  /** Returns the id of a self-ejecting print that is seen running again after a gap voided its confirmation, if any. */
  #resumedEjection(id: string): string[] {
    const { printers, prints } = this.#ports.shop();
    const { voided, usedBy } = printers.get(id)?.connection?.confirmation ?? {};
    const print = prints.get(usedBy);
    const status = this.#ports.statuses.get(id);
    if (voided !== 'unobserved' || print?.attempt?.state !== 'printing' || !willEject(print)) return [];
    return isObserved(status) && status.state === 'printing' && status.file === print.attempt.fileName
      ? [print.id]
      : [];
  }

  /**
   * Whether the wall clock can be trusted for the age of a lease from before this process. The clock may have been set
   * back too little to look implausible, and a lease that no leader renewed may directly precede an outage.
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
