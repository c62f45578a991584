/** A workstation whose tables and health are set by the test. */
import { NO_SHOP, type Health, type Member } from '#shared/contract/health.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import type { Change, Job, JobView, Spool } from '#shared/domain/model.ts';
import { Forecaster } from '../../api/forecast/forecaster.ts';
import { planInThisThread } from '../../api/forecast/testing/in-thread.ts';
import type { Library } from '../../api/library-interface.ts';
import type { Watcher } from '../../api/workstation-interface.ts';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';

export class FakeWorkstation {
  shop = new Tables();
  readonly statuses = new Map<string, PrinterStatus>();
  readonly printers = { statuses: () => this.statuses };
  readonly forecasts: Forecaster = new Forecaster(this, () => undefined, planInThisThread);
  readonly library: Pick<Library, 'openThumbnail'> = {
    openThumbnail: () => Promise.reject(new Error('There is no library.')),
  };
  #health: Health;
  readonly #watchers = new Set<Watcher>();
  readonly #listeners = new Set<(health: Health) => void>();
  #index = 0;

  constructor(health: Health = aHealth()) {
    this.#health = health;
  }

  health = () => this.#health;

  watch = (watcher: Watcher) => {
    this.#watchers.add(watcher);
    return () => this.#watchers.delete(watcher);
  };

  watchHealth = (listener: (health: Health) => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  get listenerCount(): number {
    return this.#watchers.size + this.#listeners.size;
  }

  setHealth(health: Health): void {
    this.#health = health;
    for (const listener of this.#listeners) listener(health);
  }

  commit(...changes: Change[]): void {
    this.shop.commit(changes);
    const from = this.#index++;
    for (const watcher of this.#watchers) watcher.changes({ from, to: this.#index, changes, appends: [] });
  }

  /** Simulates installing a snapshot. */
  replace(shop: Tables): void {
    this.shop = shop;
    for (const watcher of this.#watchers) watcher.reset();
  }
}

export function aHealth(fields: Partial<Health> = {}): Health {
  return { ...NO_SHOP, mode: 'healthy', shop: 'Print shop', mayFail: 1, members: members(), ...fields };
}

/** Returns Office (self), Workshop and Laser-PC, marking the given names as unreachable. */
export function members(...unreachable: readonly string[]): Member[] {
  return ['Office', 'Workshop', 'Laser-PC'].map((name, n) => ({
    id: `n-${n + 1}`,
    name,
    self: n === 0,
    voter: true,
    leader: n === 0,
    reachable: !unreachable.includes(name),
    http: null,
    peerAddress: null,
    lag: 0,
    pinned: false,
    leaving: false,
    diskStalled: false,
  }));
}

export function jobChange(id: string, status: Job['status'] | null, fields: Partial<JobView> = {}): Change {
  if (status === null) return { table: 'jobs', id, entity: null };
  const defaults = { printer: 'MK4S-1', spool: 'S-0001', file: 'bracket.gcode', weightMg: 1_000, note: '' };
  const completedAt = status === 'Done' || status === 'Cancelled' ? 0 : null;
  const values = { id, ...defaults, status, print: null, createdAt: 0, completedAt, ...fields };
  const entity = makeRecord('jobs', values);
  return { table: 'jobs', id, entity };
}

export function spoolChange(id: string, remainingMg: number, fields: Partial<Spool> = {}): Change {
  const defaults = { filament: 'F-0001', totalMg: 1_000_000, reservedMg: 0, printingMg: 0, note: '' };
  const entity = makeRecord('spools', {
    id,
    ...defaults,
    remainingMg,
    retired: false,
    createdAt: 0,
    ...fields,
  });
  return { table: 'spools', id, entity };
}
