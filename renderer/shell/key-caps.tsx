import type { PageAction } from '#shared/contract/actions.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { useSingleKeys } from './single-keys-store.ts';
import { getKeyCaps } from './match-shortcut.ts';
import { KEYBOARD } from './use-shortcuts.ts';

/** Shows an action's shortcuts as key caps. */
export function KeyCaps({ action }: Readonly<{ action: PageAction }>) {
  const { t } = useTranslator();
  const singleKeys = useSingleKeys(({ on }) => on);
  const { single, chord } = getKeyCaps(action, KEYBOARD);
  const shown = singleKeys ? single : [];
  return (
    <span className="keys">
      {chord !== null && (
        <span>
          <kbd>{t(`actions.keys.names.${chord[0]}`)}</kbd>
          <kbd>{chord[1]}</kbd>
        </span>
      )}
      {shown.length > 0 && (
        <span>
          {shown.map((key) => (
            <kbd key={key}>{key}</kbd>
          ))}
        </span>
      )}
    </span>
  );
}
