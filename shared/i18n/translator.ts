/** Catalogue lookup and formatters for one language and locale. */
import { createInstance } from 'i18next';
import type { TFunction } from 'i18next';
import { CATALOGUE } from './catalogue.ts';
import { createFormats } from './formats.ts';
import type { Formats } from './formats.ts';
import { isolateRtl } from './bidi.ts';
import type { ResolvedLocale } from './language.ts';

export type Translator = ResolvedLocale &
  Formats &
  Readonly<{
    /** Looks up a catalogue text: `t('refusals.held', { job })`. A `printer` parameter is a printer's id. */
    t: TFunction;
    /** Formats a printer's id. See `withPrinterNames`. */
    printerName: (id: string) => string;
  }>;

/** @param isolate prepares each interpolated value for embedding in a sentence */
export function createTranslator({ language, locale }: ResolvedLocale, isolate = isolateRtl): Translator {
  const catalogue = createInstance({
    lng: language,
    fallbackLng: false,
    resources: { [language]: { translation: CATALOGUE[language] } },
    // Replaces HTML escaping, which React and the native menus do not need.
    interpolation: { escapeValue: true, escape: isolate },
    initAsync: false,
  });
  void catalogue.init();
  return {
    language,
    locale,
    t: catalogue.t,
    printerName: (id) => id,
    ...createFormats(locale, catalogue.t, isolate),
  };
}

/**
 * Returns a translator that shows printers by name, both in `printerName` and in the `printer` parameter of any text.
 * @param translator from `createTranslator`, which shows their ids
 */
export function withPrinterNames(translator: Translator, printerName: Translator['printerName']): Translator {
  // The overloads of `TFunction` cannot be implemented without a cast.
  const lookUp = translator.t as (key: unknown, params?: object) => string;
  const t = (key: unknown, params?: Readonly<{ printer?: unknown }>) =>
    lookUp(
      key,
      typeof params?.printer === 'string' ? { ...params, printer: printerName(params.printer) } : params,
    );
  return { ...translator, printerName, t: t as TFunction };
}

/** The translator for REST and the CLI, which always use English. */
export const ENGLISH: Translator = createTranslator({ language: 'en', locale: 'en' }, (text) => text);
