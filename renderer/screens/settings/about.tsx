import { Check, ClipboardCopy, FolderOpen } from 'lucide-react';
import { useState } from 'react';
import type { DesktopTold } from '../../../shared/contract/desktop.ts';
import type { AskApp } from '../../store/ask-app.ts';
import { useWords } from '../../store/language.ts';
import { useFound } from '../../store/sought.ts';
import { Group, Row } from './rows.tsx';

type AboutProps = Readonly<{ about: DesktopTold['about']; ask: AskApp }>;

/** The About section of the desktop app. */
export function About(props: AboutProps) {
  const { t } = useWords();
  const group = useFound<HTMLElement>('about');
  return (
    <Group title={t('settings.about.title')} ref={group}>
      <AboutRows {...props} />
    </Group>
  );
}

/** The About section in a browser, which shows only the build. */
export function AboutPage() {
  const { t } = useWords();
  const group = useFound<HTMLElement>('about');
  return (
    <Group title={t('settings.about.title')} ref={group}>
      <dl className="settings-facts">
        <dt>{t('settings.about.version')}</dt>
        <dd>{t('settings.about.buildIs', { build: __BUILD__ })}</dd>
      </dl>
    </Group>
  );
}

/** Version, data directory, diagnostics and logs. */
export function AboutRows({ about, ask }: AboutProps) {
  const { t } = useWords();
  const [copied, setCopied] = useState(false);
  const copy = async () => {
    setCopied(false);
    setCopied(await ask({ ask: 'copyDiagnosis' }));
  };
  const { version, build, records } = about;
  return (
    <>
      <dl className="settings-facts">
        <dt>{t('settings.about.version')}</dt>
        <dd>{t('settings.about.versionIs', { version, build })}</dd>
        <dt>{t('settings.about.records')}</dt>
        <dd className="settings-path">{records}</dd>
      </dl>
      <Row name={t('settings.about.diagnosis')} says={t('settings.about.diagnosisSays')}>
        <div className="settings-act">
          <button type="button" className="button" onClick={() => void copy()}>
            <ClipboardCopy aria-hidden size={15} />
            {t('settings.about.copy')}
          </button>
          <p role="status" className="muted">
            {copied && (
              <>
                <Check aria-hidden size={14} />
                {t('settings.about.copied')}
              </>
            )}
          </p>
        </div>
      </Row>
      <Row name={t('settings.about.logs')} says={t('settings.about.logsSays')}>
        <div className="settings-act">
          <button type="button" className="button" onClick={() => void ask({ ask: 'openLogs' })}>
            <FolderOpen aria-hidden size={15} />
            {t('settings.about.open')}
          </button>
        </div>
      </Row>
    </>
  );
}
