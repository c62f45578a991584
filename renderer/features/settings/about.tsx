import { Check, ClipboardCopy, FolderOpen } from 'lucide-react';
import { useState } from 'react';
import type { DesktopStatus } from '#shared/contract/desktop.ts';
import type { DesktopRequestFn } from '../../store/desktop/use-desktop-request.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { LicencesRow } from './licences.tsx';
import { SettingsGroup, SettingsRow } from './settings-controls.tsx';
import { Allowed } from '../../components/allowed.tsx';

type AboutProps = Readonly<{ about: DesktopStatus['about']; request: DesktopRequestFn }>;

/** The About section of the desktop app. */
export function About(props: AboutProps) {
  const { t } = useTranslator();
  return (
    <SettingsGroup title={t('settings.about.title')}>
      <AboutRows {...props} />
      <LicencesRow />
    </SettingsGroup>
  );
}

/** The About section in a browser, which shows only the version and the licences. */
export function BrowserAbout() {
  const { t } = useTranslator();
  return (
    <SettingsGroup title={t('settings.about.title')}>
      <dl className="settings-facts">
        <dt>{t('settings.about.version')}</dt>
        <dd>{__VERSION__}</dd>
      </dl>
      <LicencesRow />
    </SettingsGroup>
  );
}

/** Version, data directory, diagnostics and logs. */
export function AboutRows({ about, request }: AboutProps) {
  const { t } = useTranslator();
  const [copied, setCopied] = useState(false);
  const copy = async () => {
    setCopied(false);
    setCopied(await request({ type: 'copyDiagnostics' }));
  };
  const { version, records } = about;
  return (
    <>
      <dl className="settings-facts">
        <dt>{t('settings.about.version')}</dt>
        <dd>{version}</dd>
        <dt>{t('settings.about.records')}</dt>
        <dd className="settings-path">{records}</dd>
      </dl>
      <Allowed needs="settings.manage">
        <SettingsRow
          name={t('settings.about.diagnostics')}
          description={t('settings.about.diagnosticsDescription')}
        >
          <div className="settings-action">
            <button type="button" className="button" onClick={() => void copy()}>
              <ClipboardCopy size={15} />
              {t('settings.about.copy')}
            </button>
            <p role="status" className="muted">
              {copied && (
                <>
                  <Check size={14} />
                  {t('settings.about.copied')}
                </>
              )}
            </p>
          </div>
        </SettingsRow>
        <SettingsRow name={t('settings.about.logs')} description={t('settings.about.logsDescription')}>
          <div className="settings-action">
            <button type="button" className="button" onClick={() => void request({ type: 'openLogs' })}>
              <FolderOpen size={15} />
              {t('settings.about.open')}
            </button>
          </div>
        </SettingsRow>
      </Allowed>
    </>
  );
}
