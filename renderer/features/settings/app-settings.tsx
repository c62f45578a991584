import { type DesktopSettings, type DesktopStatus, NOTICE_KINDS } from '#shared/contract/desktop.ts';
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

/** Whether this computer starts PrintRaft at login, as the OS reports it, and stays awake. */
export function StartupSettings({
  status,
  request,
}: Readonly<{ status: DesktopStatus; request: DesktopRequestFn }>) {
  const { t } = useTranslator();
  const { on, fixed, message } = status.startAtLogin;
  return (
    <SettingsGroup title={t('settings.login.title')}>
      <Toggle
        name={t('settings.login.name')}
        description={fixed || message === null ? t('settings.login.description') : message}
        disabledReason={fixed ? (message ?? '') : null}
        on={on}
        onChange={(enabled) => request({ type: 'startAtLogin', on: enabled })}
      />
      <Toggle
        name={t('settings.login.awake')}
        description={t('settings.login.awakeDescription')}
        on={status.settings.keepAwake}
        onChange={(keepAwake) => request({ type: 'change', change: { keepAwake } })}
      />
    </SettingsGroup>
  );
}
