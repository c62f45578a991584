import { type DesktopSettings, NOTICE_KINDS, type StartAtLogin } from '#shared/contract/desktop.ts';
import type { DesktopRequestFn } from '../../store/desktop/use-desktop-request.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { SettingsGroup, Toggle } from './settings-controls.tsx';

type NotificationSettingsProps = Readonly<{ notices: DesktopSettings['notices']; request: DesktopRequestFn }>;

/** Toggles for desktop notifications. */
export function NotificationSettings({ notices, request }: NotificationSettingsProps) {
  const { t } = useTranslator();
  return (
    <SettingsGroup title={t('settings.notices.title')} description={t('settings.notices.description')}>
      {NOTICE_KINDS.map((notice) => (
        <Toggle
          key={notice}
          name={t(`settings.notices.${notice}`)}
          description={t(`settings.notices.${notice}Description`)}
          on={notices[notice]}
          onChange={(enabled) => request({ type: 'change', change: { notice, enabled } })}
        />
      ))}
    </SettingsGroup>
  );
}

/** The start-at-login toggle, as reported by the OS. */
export function StartAtLoginSetting({
  start,
  request,
}: Readonly<{ start: StartAtLogin; request: DesktopRequestFn }>) {
  const { t } = useTranslator();
  const { on, fixed, message } = start;
  return (
    <SettingsGroup title={t('settings.login.title')}>
      <Toggle
        name={t('settings.login.name')}
        description={fixed || message === null ? t('settings.login.description') : message}
        disabledReason={fixed ? (message ?? '') : null}
        on={on}
        onChange={(enabled) => request({ type: 'startAtLogin', on: enabled })}
      />
    </SettingsGroup>
  );
}
