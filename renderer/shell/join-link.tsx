import { useEffect } from 'react';
import { setNotice } from '../store/ui-store.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { useReplica } from '../store/replica/replica-store.ts';
import { useHash } from './route.ts';

/** Shows a notice and discards a join link opened on a workstation that is already in a shop. */
export function JoinLink() {
  const { t } = useTranslator();
  const shop = useReplica(({ health }) => health?.shop ?? '');
  const isInvited = useHash().startsWith('#/join');
  useEffect(() => {
    // Keep the invitation until we know that there is a shop.
    if (!isInvited || shop === '') return;
    setNotice('page', { text: t('settings.join.member', { shop }), unconfirmed: null });
    // An invitation is a secret, so remove it from the URL.
    location.replace('#/today');
  }, [isInvited, shop, t]);
  return null;
}
