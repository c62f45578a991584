/** Keeps the tray in sync with the workstation. */
import type { Workstation } from '../../api/workstation-interface.ts';
import type { Translator } from '../../../shared/i18n/translator.ts';
import { watchJobCounts } from './counts.ts';
import { trayView } from './model.ts';
import type { TrayHandle } from './tray.ts';
import type { Allows } from '../../../shared/contract/requirements.ts';
import { type AlertSource, type PrinterAlert, watchPrinterAlerts } from '../printer-alerts.ts';

/** Under load the counts change faster than the menu needs updating. */
const THROTTLE_MS = 200;

/** Updates the tray now and after changes. Returns a function that stops the updates. */
export function syncTray(
  translator: Translator,
  workstation: Pick<Workstation, 'shop' | 'watch' | 'watchHealth' | 'health'> & AlertSource,
  tray: Pick<TrayHandle, 'show'>,
  allows: Allows,
): () => void {
  let health = workstation.health();
  let alerts: readonly PrinterAlert[] = [];
  let timer: NodeJS.Timeout | null = null;
  const show = () => tray.show(trayView(translator, health, counts.current(), allows, alerts));
  const scheduleUpdate = () => {
    timer ??= setTimeout(() => {
      timer = null;
      show();
    }, THROTTLE_MS);
  };
  const counts = watchJobCounts(workstation, scheduleUpdate);
  const stopAlerts = watchPrinterAlerts(workstation, (all) => {
    alerts = all;
    scheduleUpdate();
  });
  const stopHealth = workstation.watchHealth((next) => {
    health = next;
    scheduleUpdate();
  });
  show();
  return () => {
    if (timer !== null) clearTimeout(timer);
    counts.stop();
    stopAlerts();
    stopHealth();
  };
}
