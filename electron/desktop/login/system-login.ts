/** Start at login on Windows and macOS, using Electron's login item API. */
import { HIDDEN, type Login } from './login.ts';

type LoginItems = Readonly<{
  openAtLogin: boolean;
  /** macOS only. */
  status?: string;
  /** Windows only. Whether the executable starts at login with any arguments. */
  executableWillLaunchAtLogin?: boolean;
  launchItems?: readonly Readonly<{ scope: string; enabled: boolean }>[];
}>;

/** The subset of Electron's `app` that is used here. */
export type LoginKit = Readonly<{
  getLoginItemSettings: (options?: { args?: string[] }) => LoginItems;
  setLoginItemSettings: (settings: { openAtLogin: boolean; args?: string[] }) => void;
}>;

export function systemLogin(kit: LoginKit, platform: NodeJS.Platform): Login {
  const args = [HIDDEN];
  return {
    look({ t }) {
      if (platform === 'darwin') {
        const { openAtLogin, status } = kit.getLoginItemSettings();
        const sentence = status === 'requires-approval' ? t('settings.login.approve') : null;
        return Promise.resolve({ on: openAtLogin, fixed: false, sentence });
      }
      const items = kit.getLoginItemSettings({ args });
      // Users can disable the installer's machine-wide entry only in Windows itself.
      const common = items.launchItems?.find(({ scope }) => scope === 'machine');
      if (common === undefined)
        return Promise.resolve({ on: items.openAtLogin, fixed: false, sentence: null });
      return Promise.resolve({ on: common.enabled, fixed: true, sentence: t('settings.login.everybody') });
    },
    set(on) {
      kit.setLoginItemSettings(
        platform === 'darwin' ? { openAtLogin: on } : { openAtLogin: on, args: [...args] },
      );
      return Promise.resolve();
    },
  };
}
