/** Keeps the application menu in sync with the language and the available actions. */
import type { Health } from '#shared/contract/health.ts';
import type { Workstation } from '../api/workstation-interface.ts';
import type { MenuOptions, MenuContext } from './menu.ts';
import type { TranslatorStore } from './settings/translator-store.ts';
import { type Allows, allowsFor } from '#shared/contract/requirements.ts';

export type MenuBarOptions = Readonly<{
  translatorStore: TranslatorStore;
  /** Replaces the application menu. */
  setMenu: (menu: Pick<MenuOptions, 'translator' | 'context' | 'allows'>) => void;
}>;

export type MenuBar = Readonly<{
  /** Sets the workstation to track; null while starting or after a failure. */
  setWorkstation: (workstation: Pick<Workstation, 'health' | 'watchHealth'> | null) => void;
  /** Sets what the window's user may do. */
  setAllows: (allows: Allows) => void;
}>;

/** Sets the menu immediately, then rebuilds it only when needed, because rebuilding closes an open menu. */
export function createMenuBar({ translatorStore, setMenu }: MenuBarOptions): MenuBar {
  let context: MenuContext = 'nowhere';
  let allows = allowsFor(null);
  let unsubscribe: (() => void) | null = null;
  const rebuild = () => setMenu({ translator: translatorStore.translator(), context, allows });
  const setContext = (next: MenuContext) => {
    if (next === context) return;
    context = next;
    rebuild();
  };
  translatorStore.subscribe(rebuild);
  rebuild();
  return {
    setAllows(next) {
      allows = next;
      rebuild();
    },
    setWorkstation(workstation) {
      unsubscribe?.();
      unsubscribe = null;
      if (workstation === null) {
        setContext('nowhere');
        return;
      }
      const onHealth = ({ unjoined: unjoined }: Pick<Health, 'unjoined'>) =>
        setContext(unjoined === null ? 'shop' : 'unjoined');
      unsubscribe = workstation.watchHealth(onHealth);
      onHealth(workstation.health());
    },
  };
}
