import { useState } from 'react';
import { Allowed } from '../../components/allowed.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { ActionDialog } from './members/action-dialog.tsx';

/** Clears a warning about missing changes on every workstation, after confirmation. */
export function ClearWarning({ id, name }: Readonly<{ id: string; name: string }>) {
  const { t } = useTranslator();
  const [isConfirming, setConfirming] = useState(false);
  return (
    <Allowed needs="workstations.manage">
      <button type="button" className="button" onClick={() => setConfirming(true)}>
        {t('shop.clearWarning.submit')}
      </button>
      {isConfirming && (
        <ActionDialog
          title={t('shop.clearWarning.title')}
          description={t('shop.clearWarning.description', { name })}
          submit={t('shop.clearWarning.submit')}
          action={{ action: 'clearWarning', id }}
          onClose={() => setConfirming(false)}
        />
      )}
    </Allowed>
  );
}
