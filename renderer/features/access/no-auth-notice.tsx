import { LockOpen } from 'lucide-react';
import { useAuth } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopName } from '../../store/replica/replica-store.ts';

/** Warns that the workstation runs with `--no-auth`, as the demo shop does. */
export function NoAuthNotice() {
  const { t } = useTranslator();
  const shop = useShopName();
  if (!useAuth(({ session }) => session?.noAuth === true)) return null;
  return (
    <aside className="no-auth" aria-label={t('account.noAuth.label')}>
      <LockOpen size={14} />
      <p>
        {shop !== '' && <strong>{shop} · </strong>}
        {t('account.noAuth.text')}
      </p>
    </aside>
  );
}
