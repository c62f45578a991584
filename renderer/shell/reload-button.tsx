import { RefreshCw } from 'lucide-react';
import { useTranslator } from '../store/preferences/language-store.ts';

/** Reloads the page, for example after a version mismatch with the workstation. */
export function ReloadButton() {
  const { t } = useTranslator();
  return (
    <button type="button" className="button small" onClick={() => location.reload()}>
      <RefreshCw size={13} />
      {t('shell.banner.reload')}
    </button>
  );
}
