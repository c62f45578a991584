import { LockOpen } from 'lucide-react';
import { useAuth } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** Warns that the workstation runs with `--no-auth`. */
export function NoAuthNotice() {
  const { t } = useTranslator();
  if (!useAuth(({ session }) => session?.noAuth === true)) return null;
  return (
    <aside className="no-auth" aria-label={t('account.noAuth.label')}>
      <LockOpen aria-hidden size={14} />
      {t('account.noAuth.text')}
    </aside>
  );
}
