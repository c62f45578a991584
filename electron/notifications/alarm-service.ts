/**
 * Watches for alarms on every workstation, and shares what has been sent.
 * See docs/development/architecture.md#notifications.
 */
import { z } from 'zod';
import type { AttentionItem } from '#shared/attention/item.ts';
import { findTrouble } from '#shared/attention/trouble.ts';
import type { Health } from '#shared/contract/health.ts';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import type { Channel } from '#shared/domain/notifications/schema.ts';
import { StopWatcher } from '../api/stop-watcher.ts';
import type { Channel as PeerChannel } from '../cluster/transport/channel.ts';
import { AlarmSync, AlarmWorker, type AlarmWorkerPorts } from './alarm-worker.ts';
import { type Alarm, alarmsFor, findAlarms, isStopKey, ownFailure, stopAlarm } from './alarms.ts';
import { activeChannels } from './active-channels.ts';
import type { Forecasts } from '../api/forecasts-interface.ts';

/** For this long after the start, the shop's health is incomplete, because the other workstations have yet to report. */
const STARTUP_MS = 10_000;
/** A workstation reports its own failure only after this uptime, because it may be in a loop of restarts. */
const MIN_UPTIME_MS = 60_000;
/** Matches the id of an alarm's row in the `alerts` table, and captures the channel and the key. */
const ROW = /^alarm\/([^/]+)\/(.*)$/s;

export type AlarmPorts = Pick<AlarmWorkerPorts, 'open' | 'send' | 'report' | 'now'> &
  Readonly<{
    self: string;
    leader: () => string | null;
    channel: PeerChannel;
    shop: () => Shop;
    statuses: () => ReadonlyMap<string, PrinterStatus>;
    health: () => Health | null;
    agenda: Forecasts['agenda'];
    /** Whether a workstation said that it was quitting or going to sleep. */
    hasQuit: (workstation: string) => boolean;
  }>;

export class AlarmService {
  readonly #ports: AlarmPorts;
  readonly #sendSync: (to: string, sync: AlarmSync & { id: string }) => void;
  /** Each channel's worker, by the channel's id. */
  readonly #workers = new Map<string, AlarmWorker>();
  /** Each channel's alarms at the last tick, by the channel's id. */
  readonly #alarms = new Map<string, readonly Alarm[]>();
  /** The workstations that have been connected since this one started. */
  readonly #met = new Set<string>();
  readonly #stops = new StopWatcher(() => this.#ports.agenda());
  #printers = new Map<string, Printer>();
  #startedAt: number | undefined;
  #hasFailed = false;

  constructor(ports: AlarmPorts) {
    this.#ports = ports;
    this.#sendSync = ports.channel.defineMessage(
      'alarms',
      AlarmSync.extend({ id: z.string() }),
      (from, sync) => this.#worker(sync.id).receive(from, sync),
    ).send;
  }

  /** Call about once a second. Calls may overlap. The promise resolves once what was due has been attempted. */
  tick(): Promise<unknown> {
    const shop = this.#ports.shop();
    const statuses = this.#ports.statuses();
    const now = this.#ports.now();
    if (this.#startedAt === undefined) this.#restore(shop, now);
    const startedAt = (this.#startedAt ??= now);
    const enabled = new Map(activeChannels(shop).map((channel) => [channel.id, channel]));
    if (enabled.size + this.#workers.size === 0) return Promise.resolve();

    const health = this.#ports.health();
    const input = { shop, statuses, health, now: Date.now() };
    const items = findTrouble(input).filter(
      (item) => item.kind !== 'workstationDown' || this.#hasDied(item, health),
    );
    // The reader is not at this workstation, so say which one is read-only.
    const name = health?.members.find(({ self }) => self)?.name ?? '';
    const named = items.map((item) =>
      item.kind === 'readOnly' ? { ...item, subject: { ...item.subject, name } } : item,
    );
    const standing = findAlarms(input, named);
    standing.push(...this.#stops.sample(input, now).map((stop) => stopAlarm(stop, standing)));
    if (this.#hasFailed) standing.push(ownFailure({ id: this.#ports.self, name }));
    const isUnknown = (id: string) => {
      if (id === '') return health?.mode === 'starting' || now - startedAt < STARTUP_MS;
      const status = statuses.get(id);
      return (
        Boolean(shop.printers.get(id)?.connection) && (status?.stale !== false || status.state === 'offline')
      );
    };
    const attended = this.#attendedPrinters(shop);
    for (const id of enabled.keys()) this.#worker(id);
    this.#alarms.clear();
    return Promise.all(
      [...this.#workers].flatMap(([id, worker]) => {
        const channel = enabled.get(id);
        // A workstation that is catching up may hear of a channel before it has the record.
        if (channel === undefined && (shop.channels.has(id) || worker.ledger.isEmpty))
          this.#workers.delete(id);
        const alarms = channel === undefined ? [] : alarmsFor(shop, channel, standing);
        this.#alarms.set(id, alarms);
        worker.ledger.update(alarms, isUnknown, now);
        for (const printer of attended) worker.ledger.rearm(printer);
        if (channel !== undefined) return [worker.tick(channel)];
        worker.stop();
        return [];
      }),
    );
  }

  /** Raises an alarm because an error has stopped this workstation. Resolves like `tick`. */
  failed(): Promise<unknown> {
    this.#hasFailed = this.#ports.now() - (this.#startedAt ?? Infinity) >= MIN_UPTIME_MS;
    return this.#hasFailed ? this.tick() : Promise.resolve();
  }

  peerConnected(peer: string): void {
    this.#met.add(peer);
    for (const [id, { ledger }] of this.#workers)
      this.#sendSync(peer, { id, type: 'history', told: ledger.entries(), holdMs: 0 });
  }

  stop(): void {
    this.#ports.channel.close();
    for (const worker of this.#workers.values()) worker.stop();
  }

  /** How many alarms wait for a channel, apart from those in its outbox. */
  backlog({ id }: Pick<Channel, 'id'>): number {
    return (
      this.#workers
        .get(id)
        ?.ledger.due()
        .filter(({ alarm }) => alarm.event.id === undefined).length ?? 0
    );
  }

  /** Whether an urgent event in a channel's outbox has been dealt with. */
  hasSent(channel: string, eventId: string): boolean {
    const alarm = this.#alarms.get(channel)?.find(({ event }) => event.id === eventId);
    return alarm !== undefined && this.#worker(channel).ledger.knows(alarm.key);
  }

  /** The ids under which the `alerts` table should keep the alarms that stand and have been sent. */
  rows(): string[] {
    return [...this.#workers].flatMap(([id, { ledger }]) =>
      ledger.entries().flatMap(({ key, isOver }) => (isOver ? [] : `alarm/${id}/${key}`)),
    );
  }

  /**
   * Whether an unreachable workstation is an alarm. One that was shut down properly is not, unless it should
   * always be on.
   */
  #hasDied({ subject: { id }, severity }: AttentionItem, health: Health | null): boolean {
    if (health?.members.some((member) => member.id === id && member.pinned)) return true;
    return !this.#ports.hasQuit(id) && (severity === 'trouble' || this.#met.has(id));
  }

  /** Restores the ledgers from the `alerts` table, so that a restart repeats no alarm. */
  #restore({ alerts }: Shop, now: number): void {
    for (const row of alerts.keys()) {
      const [, id, key] = ROW.exec(row) ?? [];
      if (!id || !key) continue;
      // It takes a while to find a stop again.
      this.#worker(id).ledger.merge({ key, count: 1, isOver: false }, isStopKey(key) ? now : -Infinity);
    }
  }

  /** The printers that have been released, or given a job, since the last call. */
  #attendedPrinters({ printers }: Shop): string[] {
    const before = this.#printers;
    this.#printers = new Map(printers);
    return [...printers.values()].flatMap(({ id, fault, print }) => {
      const old = before.get(id);
      return old && ((old.fault !== null && fault === null) || (print !== null && print !== old.print))
        ? id
        : [];
    });
  }

  #worker(id: string): AlarmWorker {
    const { self, leader, channel } = this.#ports;
    const worker =
      this.#workers.get(id) ??
      new AlarmWorker({
        ...this.#ports,
        broadcast: (sync) => {
          for (const peer of channel.connected()) this.#sendSync(peer, { id, ...sync });
        },
        turn: () =>
          leader() === self
            ? 0
            : [...channel.connected()].filter((peer) => peer === leader() || peer < self).length,
      });
    this.#workers.set(id, worker);
    return worker;
  }
}
