import { Languages } from 'lucide-react';
import { ChoiceMenu } from '../parts/choice-menu.tsx';
import { changeLanguage } from '../store/ask-app.ts';
import type { DesktopRequestFn } from '../store/ask-app.ts';
import { useLanguage, useTranslator } from '../store/language.ts';
import { languageOptions } from '../view/language-options.ts';

export function LanguageMenu({ ask }: Readonly<{ ask: DesktopRequestFn }>) {
  const words = useTranslator();
  const { t } = words;
  const choice = useLanguage((state) => state.choice);
  return (
    <ChoiceMenu
      label={t('settings.look.language')}
      title={t('settings.look.language')}
      icon={<Languages aria-hidden size={16} />}
      options={languageOptions(words)}
      value={choice}
      choose={(language) => changeLanguage(ask, language)}
    />
  );
}
