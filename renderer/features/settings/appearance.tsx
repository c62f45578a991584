import { changeLanguage } from '../../store/desktop/use-desktop-request.ts';
import type { DesktopRequestFn } from '../../store/desktop/use-desktop-request.ts';
import { useLanguage, useTranslator } from '../../store/preferences/language-store.ts';
import { setTheme, THEMES, useTheme } from '../../store/preferences/theme-store.ts';
import { languageOptions } from '../../lib/language-options.ts';
import { RadioSetting, SettingsGroup } from './settings-controls.tsx';

/** Theme and language. Both apply immediately. */
export function Appearance({ inApp, request }: Readonly<{ inApp: boolean; request: DesktopRequestFn }>) {
  const translator = useTranslator();
  const { t } = translator;
  const theme = useTheme((state) => state.theme);
  const choice = useLanguage((state) => state.choice);
  return (
    <SettingsGroup title={t('settings.appearance.title')}>
      <RadioSetting
        name={t('settings.appearance.theme')}
        description={t('settings.appearance.themeDescription')}
        options={THEMES.map((value) => ({ value, label: t(`settings.appearance.${value}`) }))}
        value={theme}
        choose={setTheme}
      />
      <RadioSetting
        name={t('settings.appearance.language')}
        description={t(
          inApp ? 'settings.appearance.languageDescriptionApp' : 'settings.appearance.languageDescription',
        )}
        options={languageOptions(translator)}
        value={choice}
        choose={(language) => changeLanguage(request, language)}
      />
    </SettingsGroup>
  );
}
