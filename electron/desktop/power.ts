/**
 * Forwards power events to the workstation, so that it can hand over its role before sleep and find its peers
 * again on wake.
 */
import type { PowerMonitor } from 'electron';

export type Suspendable = Readonly<{ sleep: () => void; wake: () => void }>;

/**
 * @param node returns the running node, if any
 * @param quit called on system shutdown or logout. Windows tells the window instead.
 */
export function watchPowerEvents(
  power: Pick<PowerMonitor, 'on'>,
  node: () => Promise<Suspendable> | null,
  quit: () => void,
): void {
  // Ignore a node that failed to start.
  const notify = (method: keyof Suspendable) =>
    void node()
      ?.then((running) => running[method]())
      .catch(() => undefined);
  power.on('suspend', () => notify('sleep'));
  power.on('resume', () => notify('wake'));
  // The event argument is documented but missing from Electron's typings.
  power.on('shutdown', (event?: Pick<Electron.Event, 'preventDefault'>) => {
    // Delay shutdown for a graceful stop, which takes under three seconds.
    event?.preventDefault();
    quit();
  });
}
