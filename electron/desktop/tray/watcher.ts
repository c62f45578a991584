/** Keeps the tray in sync with the workstation. */
import type { Workstation } from '../../api/workstation-interface.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { watchJobCounts } from './counts.ts';
import { trayView } from './model.ts';
import type { TrayHandle } from './tray.ts';
import type { Allows } from '#shared/contract/requirements.ts';
import type { AttentionItem } from '#shared/attention/item.ts';
import { type ItemSource, watchItems } from '../attention.ts';

/** Under load the counts change faster than the menu needs updating. */
const THROTTLE_MS = 200;

/** Updates the tray now and after changes. Returns a function that stops the updates. */
export function syncTray(
  translator: Translator,
  workstation: Pick<Workstation, 'shop' | 'watch' | 'watchHealth' | 'health'> & ItemSource,
  tray: Pick<TrayHandle, 'show'>,
  allows: Allows,
  isAwake = false,
): () => void {
  let health = workstation.health();
  let items: readonly AttentionItem[] = [];
  let timer: NodeJS.Timeout | null = null;
  const show = () => tray.show(trayView(translator, health, counts.current(), allows, items, isAwake));
  const scheduleUpdate = () => {
    timer ??= setTimeout(() => {
      timer = null;
      show();
    }, THROTTLE_MS);
  };
  const counts = watchJobCounts(workstation, scheduleUpdate);
  const stopItems = watchItems(workstation, (all) => {
    items = all;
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
    stopItems();
    stopHealth();
  };
}
