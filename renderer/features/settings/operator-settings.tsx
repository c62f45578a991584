import { UserRound, X } from 'lucide-react';
import { useRef, useState } from 'react';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { removeOperator, useOperators } from '../../store/preferences/operator-store.ts';
import { SettingsGroup } from './settings-controls.tsx';

/** Lists and removes the operators saved on this computer. */
export function OperatorSettings() {
  const { t } = useTranslator();
  const { picked, known } = useOperators();
  const [removed, setRemoved] = useState<string | null>(null);
  const list = useRef<HTMLUListElement>(null);
  const forget = (name: string) => {
    removeOperator(name);
    setRemoved(name);
    // The focused button is removed with its row.
    list.current?.focus();
  };
  return (
    <SettingsGroup title={t('settings.people.title')} description={t('settings.people.description')}>
      {known.length === 0 && <p className="muted settings-row">{t('settings.people.nobody')}</p>}
      <ul ref={list} tabIndex={-1} className="settings-people" aria-label={t('settings.people.title')}>
        {known.map((name) => (
          <li key={name} className="settings-row">
            <UserRound size={16} />
            <p className="settings-text">
              <span className="settings-name">{name}</span>
              {name === picked && <span className="muted">{t('settings.people.picked')}</span>}
            </p>
            <button
              type="button"
              className="button icon quiet small"
              aria-label={t('settings.people.remove', { name })}
              title={t('settings.people.remove', { name })}
              onClick={() => forget(name)}
            >
              <X size={14} />
            </button>
          </li>
        ))}
      </ul>
      <p role="status" className="sr-only">
        {removed !== null && t('settings.people.removed', { name: removed })}
      </p>
    </SettingsGroup>
  );
}
