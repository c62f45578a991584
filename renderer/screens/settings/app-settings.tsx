import { NOTICE_KINDS } from '../../../shared/contract/desktop.ts';
import type { DesktopSettings, StartAtLogin } from '../../../shared/contract/desktop.ts';
import type { AskApp } from '../../store/ask-app.ts';
import { useWords } from '../../store/language.ts';
import { Group, Toggle } from './rows.tsx';

type NoticesProps = Readonly<{ notices: DesktopSettings['notices']; ask: AskApp }>;

/** Toggles for desktop notifications. */
export function NoticeSettings({ notices, ask }: NoticesProps) {
  const { t } = useWords();
  return (
    <Group title={t('settings.notices.title')} says={t('settings.notices.says')}>
      {NOTICE_KINDS.map((notice) => (
        <Toggle
          key={notice}
          name={t(`settings.notices.${notice}`)}
          says={t(`settings.notices.${notice}Says`)}
          on={notices[notice]}
          turn={(told) => ask({ ask: 'change', change: { notice, told } })}
        />
      ))}
    </Group>
  );
}

/** The start-at-login toggle, as reported by the OS. */
export function StartSetting({ start, ask }: Readonly<{ start: StartAtLogin; ask: AskApp }>) {
  const { t } = useWords();
  const { on, fixed, sentence } = start;
  return (
    <Group title={t('settings.login.title')}>
      <Toggle
        name={t('settings.login.name')}
        says={fixed || sentence === null ? t('settings.login.says') : sentence}
        fixed={fixed ? (sentence ?? '') : null}
        on={on}
        turn={(wanted) => ask({ ask: 'startAtLogin', on: wanted })}
      />
    </Group>
  );
}
