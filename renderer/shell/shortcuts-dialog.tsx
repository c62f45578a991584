import { ACTION_GROUPS, PAGE_ACTIONS } from '#shared/contract/actions.ts';
import { CheckBox } from '../components/check-box.tsx';
import { Modal } from '../components/modal.tsx';
import { useTranslator } from '../store/preferences/language-store.ts';
import { setSingleKeysEnabled, useSingleKeys } from './single-keys-store.ts';
import { getKeyCaps } from './match-shortcut.ts';
import { KeyCaps } from './key-caps.tsx';
import { TOASTS_KEY } from './toasts.tsx';
import { KEYBOARD } from './use-shortcuts.ts';
import { useAllows } from '../store/access/auth-store.ts';

/** Lists the keyboard shortcuts, with a toggle for the single-key ones. */
export function ShortcutsDialog({ onClose }: Readonly<{ onClose: () => void }>) {
  const { t } = useTranslator();
  const singleKeys = useSingleKeys(({ on }) => on);
  const allows = useAllows();
  const withKeys = PAGE_ACTIONS.filter((action) => {
    const { single, chord } = getKeyCaps(action, KEYBOARD);
    return allows(action.needs) && (chord !== null || (singleKeys && single.length > 0));
  });
  return (
    <Modal title={t('actions.keys.title')} description={t('actions.keys.description')} onClose={onClose}>
      <fieldset className="keys-switch">
        <CheckBox label={t('actions.keys.single')} checked={singleKeys} onChange={setSingleKeysEnabled} />
        <p className="hint">{t('actions.keys.singleHint')}</p>
      </fieldset>
      {ACTION_GROUPS.map((group) => {
        const groupActions = withKeys.filter((action) => action.group === group);
        if (groupActions.length === 0) return null;
        return (
          <section key={group} className="keys-group" aria-label={t(`actions.groups.${group}`)}>
            <h3 className="section-title">{t(`actions.groups.${group}`)}</h3>
            <dl>
              {groupActions.map((action) => (
                <div key={action.id}>
                  <dt>{t(`actions.names.${action.id}`)}</dt>
                  <dd>
                    <KeyCaps action={action} />
                  </dd>
                </div>
              ))}
              {group === 'records' && (
                <div>
                  <dt>{t('actions.keys.toasts')}</dt>
                  <dd className="keys">
                    <kbd>{TOASTS_KEY}</kbd>
                  </dd>
                </div>
              )}
            </dl>
          </section>
        );
      })}
    </Modal>
  );
}
