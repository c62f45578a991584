/** Keeps a computer that the shop depends on awake, and says what could stop one that is marked as always on. */
import type { PowerSaveBlocker } from 'electron';
import type { Health, WorkstationWarning } from '#shared/contract/health.ts';
import { quittingStopsWrites } from '#shared/contract/health-messages.ts';
import { isAutomatic } from '#shared/domain/machines/confirmation.ts';
import type { Shop } from '#shared/domain/model.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import type { Workstation } from '../api/workstation-interface.ts';
import type { Settings } from './settings/settings.ts';

/** No system sleeps after less than a minute. */
const CHECK_MS = 10_000;
/** After the last print, its notification has to be sent, and its printer has to cool before it is switched off. */
export const LINGER_MS = 30 * MINUTE_MS;

const isAlwaysOn = ({ members }: Health) => members.some(({ self, pinned }) => self && pinned);

/** Whether no other computer could carry on in this one's place. */
const isNeeded = (health: Health) =>
  health.mode === 'standalone' || health.mode === 'readOnly' || quittingStopsWrites(health);

/** Whether a connected printer is printing, or may start a job by itself. */
function hasWork({ printers, jobs }: Pick<Shop, 'printers' | 'jobs'>): boolean {
  const connected = [...printers.values()].filter(({ connection, retired }) => connection && !retired);
  if (connected.some(({ print, connection }) => print !== null || connection?.external)) return true;
  return (
    connected.some(isAutomatic) && [...jobs.values()].some(({ status, held }) => status === 'Queued' && !held)
  );
}

export type KeepAwakeOptions = Readonly<{
  blocker: Pick<PowerSaveBlocker, 'start' | 'stop'>;
  settings: Pick<Settings, 'get' | 'subscribe'>;
  startsAtLogin: () => Promise<boolean>;
  /** Called when `isAwake` changes. */
  onChange: () => void;
}>;

type Source = Pick<Workstation, 'health' | 'watchHealth'> &
  Readonly<{ shop: Pick<Shop, 'printers' | 'jobs'> }>;

export class KeepAwake {
  readonly #options: KeepAwakeOptions;
  #blocker: number | null = null;
  /** When there last was work, in monotonic ms. */
  #workAt = -Infinity;
  #warnings: readonly WorkstationWarning[] = [];
  #check: (() => void) | null = null;

  constructor(options: KeepAwakeOptions) {
    this.#options = options;
  }

  /** Whether the system has been asked not to sleep. The screen may still turn off. */
  get isAwake(): boolean {
    return this.#blocker !== null;
  }

  /** What keeps this computer from being always on, if it is marked so. */
  get warnings(): readonly WorkstationWarning[] {
    return this.#warnings;
  }

  /** Looks again at once, because starting at login may have changed. */
  refresh(): void {
    this.#check?.();
  }

  /** Follows a workstation until the returned function is called. */
  watch(workstation: Source): () => void {
    const { settings } = this.#options;
    const decide = (health: Health) => {
      const isBusy = performance.now() - this.#workAt < LINGER_MS;
      this.#setAwake(settings.get().keepAwake && (isAlwaysOn(health) || (isBusy && isNeeded(health))));
    };
    const check = () => {
      const health = workstation.health();
      if (hasWork(workstation.shop)) this.#workAt = performance.now();
      decide(health);
      void this.#findWarnings(health);
    };
    const timer = setInterval(check, CHECK_MS).unref();
    // Computers that were left at the same time fall asleep together, so the last must react at once.
    const stops = [workstation.watchHealth(decide), settings.subscribe(check)];
    this.#check = check;
    check();
    return () => {
      this.#check = null;
      clearInterval(timer);
      for (const stop of stops) stop();
      this.#setAwake(false);
    };
  }

  #setAwake(isAwake: boolean): void {
    if (isAwake === this.isAwake) return;
    const { blocker, onChange } = this.#options;
    if (this.#blocker !== null) blocker.stop(this.#blocker);
    this.#blocker = isAwake ? blocker.start('prevent-app-suspension') : null;
    onChange();
  }

  async #findWarnings(health: Health): Promise<void> {
    const { settings, startsAtLogin } = this.#options;
    const warnings: WorkstationWarning[] = [];
    if (isAlwaysOn(health)) {
      if (!settings.get().keepAwake) warnings.push({ code: 'maySleep' });
      if (!(await startsAtLogin().catch(() => false))) warnings.push({ code: 'noAutostart' });
    }
    this.#warnings = warnings;
  }
}
