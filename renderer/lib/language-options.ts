import { LANGUAGE_CHOICES } from '#shared/i18n/language.ts';
import type { Translator } from '#shared/i18n/translator.ts';

/** Each language is labelled in itself, so that users who read no other can find it. */
export const languageOptions = ({ t }: Pick<Translator, 't'>) =>
  LANGUAGE_CHOICES.map((value) => ({
    value,
    label: t(`settings.appearance.${value}`),
    ...(value === 'system' ? {} : { lang: value }),
  }));
