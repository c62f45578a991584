import { Monitor, Moon, Sun } from 'lucide-react';
import { ChoiceMenu } from '../components/choice-menu.tsx';
import { useTranslator } from '../store/preferences/language-store.ts';
import { THEMES, setTheme, useTheme } from '../store/preferences/theme-store.ts';

const ICONS = { system: Monitor, light: Sun, dark: Moon } as const;

/** Selects the light, dark or system theme. */
export function ThemeMenu() {
  const { t } = useTranslator();
  const theme = useTheme((state) => state.theme);
  const CurrentIcon = ICONS[theme];
  return (
    <ChoiceMenu
      label={t('shell.theme.label')}
      title={t('shell.theme.title', { name: t(`shell.theme.${theme}`) })}
      icon={<CurrentIcon size={16} />}
      options={THEMES.map((value) => {
        const Icon = ICONS[value];
        return { value, label: t(`shell.theme.${value}`), icon: <Icon size={15} /> };
      })}
      value={theme}
      choose={setTheme}
    />
  );
}
