import { RefreshCw } from 'lucide-react';
import { useWords } from '../store/language.ts';

/** Reloads the page, for example after a version mismatch with the workstation. */
export function ReloadButton() {
  const { t } = useWords();
  return (
    <button type="button" className="button small" onClick={() => location.reload()}>
      <RefreshCw aria-hidden size={13} />
      {t('shell.banner.reload')}
    </button>
  );
}
