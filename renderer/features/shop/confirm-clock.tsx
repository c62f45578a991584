import { useState } from 'react';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { ActionDialog } from './members/action-dialog.tsx';

/** Lets a person vouch for this computer's clock when the shop's records contradict it. */
export function ConfirmClock() {
  const { t, locale } = useTranslator();
  const [shown, setShown] = useState<Date | null>(null);
  return (
    <>
      <button type="button" className="button small" onClick={() => setShown(new Date())}>
        {t('shop.confirmClock.open')}
      </button>
      {shown !== null && (
        <ActionDialog
          title={t('shop.confirmClock.title')}
          description={t('shop.confirmClock.description', {
            time: shown.toLocaleString(locale, { dateStyle: 'full', timeStyle: 'short' }),
          })}
          submit={t('shop.confirmClock.submit')}
          action={{ action: 'confirmClock' }}
          onClose={() => setShown(null)}
        />
      )}
    </>
  );
}
