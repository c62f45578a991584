import { ScrollText } from 'lucide-react';
import { useState } from 'react';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { Modal } from '../../components/modal.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { SettingsRow } from './settings-controls.tsx';

/** build/notices writes this module after bundling, when it knows which packages are included. */
async function loadNotices(): Promise<string> {
  const url = new URL('third-party-notices.js', document.baseURI).href;
  return ((await import(/* @vite-ignore */ url)) as { default: string }).default;
}

/** Opens the third-party licence notices. */
export function LicencesRow() {
  const { t } = useTranslator();
  const [notices, setNotices] = useState<string | null>(null);
  const [failed, setFailed] = useState(false);
  const title = t('settings.about.licences');
  const show = () => {
    setFailed(false);
    loadNotices().then(setNotices, () => setFailed(true));
  };
  return (
    <SettingsRow name={title} description={t('settings.about.licencesDescription')}>
      <div className="settings-action">
        <button type="button" className="button" onClick={show}>
          <ScrollText size={15} />
          {t('settings.about.showLicences')}
        </button>
        {failed && <ErrorAlert message={t('settings.about.licencesFailed')} />}
      </div>
      {notices !== null && (
        <Modal title={title} wide onClose={() => setNotices(null)}>
          <pre
            className="settings-licences"
            role="document"
            aria-label={title}
            lang="en"
            translate="no"
            tabIndex={0}
            data-first
          >
            {notices}
          </pre>
        </Modal>
      )}
    </SettingsRow>
  );
}
