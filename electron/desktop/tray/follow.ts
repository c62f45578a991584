/** Keeps the tray in sync with the workstation. */
import type { Workstation } from '../../workstation-interface.ts';
import type { Words } from '../../../shared/words/words.ts';
import { followCounts } from './counts.ts';
import { trayView } from './model.ts';
import type { OpenTray } from './tray.ts';

/** Under load the counts change faster than the menu needs updating. */
const PAUSE_MS = 200;

/** Updates the tray now and after changes. Returns a function that stops the updates. */
export function followTray(
  words: Words,
  workstation: Pick<Workstation, 'shop' | 'watch' | 'watchHealth' | 'health'>,
  tray: Pick<OpenTray, 'show'>,
): () => void {
  let health = workstation.health();
  let timer: NodeJS.Timeout | null = null;
  const show = () => tray.show(trayView(words, health, counts.now()));
  const later = () => {
    timer ??= setTimeout(() => {
      timer = null;
      show();
    }, PAUSE_MS);
  };
  const counts = followCounts(workstation, later);
  const stopHealth = workstation.watchHealth((next) => {
    health = next;
    later();
  });
  show();
  return () => {
    if (timer !== null) clearTimeout(timer);
    counts.stop();
    stopHealth();
  };
}
