/** Keeps the application menu in sync with the language and the available actions. */
import type { Health } from '../../shared/contract/health.ts';
import type { Workstation } from '../workstation-interface.ts';
import type { MenuOptions, Place } from './menu.ts';
import type { Speaker } from './settings/speaker.ts';

export type MenuBarOptions = Readonly<{
  speaker: Speaker;
  /** Replaces the application menu. */
  put: (menu: Pick<MenuOptions, 'words' | 'place'>) => void;
}>;

export type MenuBar = Readonly<{
  /** Sets the workstation to track; null while starting or after a failure. */
  follow: (workstation: Pick<Workstation, 'health' | 'watchHealth'> | null) => void;
}>;

/** Sets the menu immediately, then rebuilds it only when needed, because rebuilding closes an open menu. */
export function openMenuBar({ speaker, put }: MenuBarOptions): MenuBar {
  let place: Place = 'nowhere';
  let leave: (() => void) | null = null;
  const show = () => put({ words: speaker.words(), place });
  const go = (next: Place) => {
    if (next === place) return;
    place = next;
    show();
  };
  speaker.follow(show);
  show();
  return {
    follow(workstation) {
      leave?.();
      leave = null;
      if (workstation === null) {
        go('nowhere');
        return;
      }
      const look = ({ lobby }: Pick<Health, 'lobby'>) => go(lobby === null ? 'shop' : 'lobby');
      leave = workstation.watchHealth(look);
      look(workstation.health());
    },
  };
}
