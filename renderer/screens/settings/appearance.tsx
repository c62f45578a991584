import { speak } from '../../store/ask-app.ts';
import type { AskApp } from '../../store/ask-app.ts';
import { useLanguage, useWords } from '../../store/language.ts';
import { chooseTheme, THEMES, useTheme } from '../../store/theme.ts';
import { languageOptions } from '../../view/language-options.ts';
import { Choice, Group } from './rows.tsx';

/** Theme and language. Both apply immediately. */
export function Appearance({ inApp, ask }: Readonly<{ inApp: boolean; ask: AskApp }>) {
  const words = useWords();
  const { t } = words;
  const theme = useTheme((state) => state.theme);
  const choice = useLanguage((state) => state.choice);
  return (
    <Group title={t('settings.look.title')}>
      <Choice
        name={t('settings.look.theme')}
        says={t('settings.look.themeSays')}
        options={THEMES.map((value) => ({ value, label: t(`settings.look.${value}`) }))}
        value={theme}
        choose={chooseTheme}
      />
      <Choice
        name={t('settings.look.language')}
        says={t(inApp ? 'settings.look.languageSaysApp' : 'settings.look.languageSays')}
        options={languageOptions(words)}
        value={choice}
        choose={(language) => speak(ask, language)}
      />
    </Group>
  );
}
