/**
 * Notices when no workstation has watched a printer for long enough to miss a print. See docs/development/filament.md.
 */
import { z } from 'zod';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import { isObserved } from '#shared/dispatch/planner.ts';
import { isConnected } from '#shared/domain/machines/connected.ts';
import { isSeenOff, shutdownOf } from '#shared/domain/machines/power.ts';
import { lacks, type Manifest } from '#shared/drivers/manifest.ts';
import { MINUTE_MS, SECOND_MS } from '#shared/lib/time.ts';
import type { Channel } from '../../cluster/transport/channel.ts';
import { definePrinterRequest } from '../ownership/peer-requests.ts';
import { isInProgress } from '../print-loop/runs.ts';
import { commit, type ShopAccess } from './outbox.ts';

/** A shorter time is taken to hide no print. */
const MIN_GAP_MS = 10 * MINUTE_MS;
/** After a sleep, the statuses from before it take a few seconds to become stale. */
const WAKING_MS = 10_000;

const Span = z.object({ from: z.number(), to: z.number() });
type Span = z.output<typeof Span>;

/** A workstation's latest gap, and the time on its clock. */
const Answer = z.object({ span: Span.nullable(), now: z.number() });

/** When this workstation last knew what a printer was doing, from its own connection or another's. In epoch ms. */
export const Contact = z.object({
  printer: z.string(),
  at: z.number(),
  /** What left no room for another print, if anything: a run, or a plug that was off. */
  activity: z.string().nullable(),
  /** For a run without an id: when it was due to end. After that, a reprint would look the same. */
  dueAt: z.number().nullable(),
  /** The latest time without contact. It starts at 0 if there was no contact before it. */
  gap: Span.nullable(),
  /** Whether that gap has yet to be committed, or left to the owner. */
  isOpen: z.boolean(),
});
export type Contact = z.output<typeof Contact>;

/** `save` and `saved` never reject. */
export type ContactFile = Readonly<{
  stored: readonly Contact[];
  save: (contacts: readonly Contact[]) => void;
  saved: () => Promise<void>;
}>;

export type GapPorts = ShopAccess &
  Readonly<{
    self: string;
    channel: Pick<Channel, 'defineRequest'>;
    contacts?: ContactFile;
    drivers: ReadonlyMap<string, Readonly<{ manifest: Manifest }>>;
    statuses: ReadonlyMap<string, PrinterStatus>;
    /** The workstations that can hold connections. */
    available: () => readonly string[];
    clock: Readonly<{ now: () => number; isPlausible: boolean }>;
    /** Ms since the computer started, including any time asleep. */
    uptime: () => number;
  }>;

const listsEveryRun = (manifest: Manifest | undefined) =>
  !lacks(manifest, 'history') && !manifest?.quirks?.includes('lastRunOfEachFile');

export class GapWatch {
  readonly #ports: GapPorts;
  readonly #askPeer: (node: string, printer: string, params: null) => Promise<z.output<typeof Answer>>;
  readonly #askOwner: (node: string, printer: string, params: null) => Promise<boolean>;
  readonly #minGapMs: number;
  readonly #contacts: Map<string, Contact>;
  /** The uptime at each contact that this process has had. Unlike the clock, it cannot jump. */
  readonly #uptimes = new WeakMap<Contact, number>();
  readonly #committing = new Set<string>();
  /** Uptimes. */
  #tickedAt = Infinity;
  #wokeAt = -Infinity;
  #saveAt = -Infinity;

  constructor(ports: GapPorts, minGapMs = MIN_GAP_MS) {
    this.#minGapMs = minGapMs;
    this.#ports = ports;
    this.#contacts = new Map(ports.contacts?.stored.map((contact) => [contact.printer, contact]));
    this.#askPeer = definePrinterRequest(ports.channel, 'gap', z.null(), Answer, (id) => {
      const { at = 0, gap = null } = this.#contacts.get(id) ?? {};
      const now = ports.clock.now();
      return Promise.resolve({ span: now - at < minGapMs ? gap : { from: at, to: now }, now });
    });
    this.#askOwner = definePrinterRequest(ports.channel, 'owesGap', z.null(), z.boolean(), (id) =>
      Promise.resolve(this.mayOweGap(id)),
    );
  }

  /** Whether the printer may have had a gap that is not committed yet. Its journal must not count as read until it is. */
  mayOweGap(id: string): boolean {
    const { shop, drivers, uptime } = this.#ports;
    const printer = shop().printers.get(id);
    if (!isConnected(printer) || listsEveryRun(drivers.get(printer.connection.kind)?.manifest)) return false;
    const contact = this.#contacts.get(id);
    const isInContact = contact !== undefined && this.#uptimes.get(contact) === this.#tickedAt;
    return !isInContact || contact.isOpen || uptime() - this.#tickedAt >= this.#minGapMs;
  }

  /** Call about once a second, on every workstation. */
  tick(): void {
    const { shop, drivers, statuses, clock, contacts } = this.#ports;
    // A guessed time leaves out how long the computer was off.
    if (this.#tickedAt === Infinity && !clock.isPlausible) return;
    const uptime = this.#ports.uptime();
    if (uptime - this.#tickedAt >= this.#minGapMs) this.#wokeAt = uptime;
    this.#tickedAt = uptime;
    if (uptime - this.#wokeAt < WAKING_MS) return;
    const { printers } = shop();
    const now = clock.now();
    let hasChanged = false;
    for (const id of this.#contacts.keys())
      if (!isConnected(printers.get(id))) hasChanged = this.#contacts.delete(id);
    for (const printer of printers.values()) {
      if (!isConnected(printer) || listsEveryRun(drivers.get(printer.connection.kind)?.manifest)) continue;
      const status = statuses.get(printer.id);
      // Nothing tells when a person pressed the plug's button.
      const off = shutdownOf(printer)?.by === 'plug' ? null : 'off';
      if (isSeenOff(printer, status)) this.#note(printer.id, { at: now, activity: off, dueAt: null });
      // Another machine may be answering at the printer's address.
      else if (isObserved(status) && !printer.connection.identityInDoubt)
        this.#note(printer.id, { at: now, ...runOf(status, now) });
      else continue;
      hasChanged = true;
    }
    if (!hasChanged || uptime < this.#saveAt) return;
    this.#saveAt = uptime + MINUTE_MS;
    contacts?.save([...this.#contacts.values()]);
  }

  #note(printer: string, seen: Pick<Contact, 'at' | 'activity' | 'dueAt'>): void {
    const last = this.#contacts.get(printer);
    const contact = { printer, gap: null, isOpen: false, ...last, ...seen };
    const from = last?.at ?? 0;
    const notedAt = last && this.#uptimes.get(last);
    // After a restart only the clock tells, and one that has gone back tells nothing.
    const byClock = seen.at < from ? Infinity : seen.at - from;
    const awayMs = notedAt === undefined ? byClock : this.#tickedAt - notedAt;
    const isSame = seen.activity !== null && seen.activity === last?.activity;
    const isCovered = isSame && seen.at < (last.dueAt ?? Infinity) + this.#minGapMs;
    if (awayMs >= this.#minGapMs && !isCovered) {
      const began = Math.min(from, seen.at - Math.min(awayMs, this.#minGapMs));
      contact.gap = { from: Math.min(began, last?.isOpen && last.gap ? last.gap.from : began), to: seen.at };
      contact.isOpen = true;
      this.#saveAt = -Infinity;
    }
    this.#contacts.set(printer, contact);
    this.#uptimes.set(contact, this.#tickedAt);
    if (!contact.isOpen || !contact.gap || this.#committing.has(printer)) return;
    this.#committing.add(printer);
    void this.#commit(printer, contact.gap)
      .catch(() => undefined) // There is no majority, or a new owner. The next tick tries again.
      .then(() => this.#committing.delete(printer));
  }

  /** The owner commits the part of its gap that the other workstations have missed too. They keep theirs until it has. */
  async #commit(printer: string, gap: Span): Promise<void> {
    const { self, shop, barrier, available, clock } = this.#ports;
    await barrier();
    const connection = shop().printers.get(printer)?.connection;
    if (!connection?.owner || !available().includes(connection.owner)) return;
    if (connection.owner === self) {
      const ask = async (node: string) => {
        const { span, now } = await this.#askPeer(node, printer, null);
        if (span === null) return null;
        const aheadMs = now - clock.now();
        const theirs = { from: span.from && span.from - aheadMs, to: span.to - aheadMs };
        // A workstation remembers only its latest gap, and may have had this one too.
        return theirs.from > gap.to - this.#minGapMs ? gap : theirs;
      };
      const peers = available().filter((node) => node !== self);
      const spans = await Promise.all(peers.map((node) => ask(node).catch(() => gap)));
      const from = Math.max(gap.from, ...spans.map((span) => span?.from ?? gap.to));
      const to = Math.min(gap.to, ...spans.map((span) => span?.to ?? gap.to));
      const { generation } = connection;
      if (from > 0 && to - from >= this.#minGapMs)
        await commit(this.#ports, { type: 'printer.gap', printer, generation, from, to });
    } else if (await this.#askOwner(connection.owner, printer, null)) return;
    const contact = this.#contacts.get(printer);
    if (contact?.gap === gap) contact.isOpen = false;
    this.#saveAt = -Infinity;
  }
}

function runOf(status: PrinterStatus, now: number): Pick<Contact, 'activity' | 'dueAt'> {
  const { runId, file, remainingSeconds } = status;
  return {
    activity: isInProgress(status) ? JSON.stringify([runId, file]) : null,
    dueAt: runId === null ? now + (remainingSeconds ?? 0) * SECOND_MS : null,
  };
}
