import { Languages } from 'lucide-react';
import { ChoiceMenu } from '../components/choice-menu.tsx';
import { changeLanguage, type DesktopRequestFn } from '../store/desktop/use-desktop-request.ts';
import { useLanguage, useTranslator } from '../store/preferences/language-store.ts';
import { languageOptions } from '../lib/language-options.ts';

export function LanguageMenu({ request }: Readonly<{ request: DesktopRequestFn }>) {
  const translator = useTranslator();
  const { t } = translator;
  const choice = useLanguage((state) => state.choice);
  return (
    <ChoiceMenu
      label={t('settings.appearance.language')}
      title={t('settings.appearance.language')}
      icon={<Languages size={16} />}
      options={languageOptions(translator)}
      value={choice}
      choose={(language) => changeLanguage(request, language)}
    />
  );
}
