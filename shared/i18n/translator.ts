/** Catalogue lookup and formatters for one language and locale. */
import { createInstance, type TFunction } from 'i18next';
import { CATALOGUE } from './catalogue.ts';
import { createFormats, type Formats } from './formats.ts';
import { isolateRtl } from './bidi.ts';
import type { ResolvedLocale } from './language.ts';

/** What to call a record, given its id, or a printer model, given a slicer's id for it. */
export type Names = Readonly<
  Record<
    `${'printer' | 'job' | 'print' | 'spool' | 'order' | 'filament' | 'model'}Name`,
    (id: string) => string
  > & {
    /** The printer's own name for a slot, such as `A1`, or else its number. Null for a printer's only slot. */
    slotName: (printer: string, slot: number) => string | null;
    /** Whether a filament of the shop has this word in its colour, as Jade White has White. */
    hasColourWord: (word: string) => boolean;
    /** On a phone or tablet, the workstation that serves the page. Texts name it instead of saying "this computer". */
    host?: string | undefined;
  }
>;

export type Translator = ResolvedLocale &
  Formats &
  Names &
  Readonly<{
    /** Looks up a catalogue text: `t('refusals.held', { job })`. See `withNames` for parameters that are ids. */
    t: TFunction;
    /** Prepares a name for embedding in text that is not from the catalogue. */
    isolate: (name: string) => string;
  }>;

const NAME_HOST: Readonly<Record<ResolvedLocale['language'], (text: string, host: string) => string>> = {
  en: (text, host) => text.replaceAll(/this computer/gi, () => host),
  de: (text, host) =>
    text.replaceAll(/dieses Computers/g, () => `von ${host}`).replaceAll(/diese[mnr] Computer/gi, () => host),
};

const NAMED_PARAMS = ['printer', 'job', 'print', 'spool', 'order'] as const;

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
    isolate,
    printerName: (id) => id,
    jobName: (id) => id,
    printName: (id) => id,
    spoolName: (id) => id,
    orderName: (id) => id,
    hasColourWord: () => false,
    slotName: (_, slot) => (slot === 1 ? null : String(slot)),
    filamentName: (id) => id,
    modelName: (id) => id,
    ...createFormats(locale, catalogue.t, isolate),
  };
}

/**
 * Returns a translator that shows records by name, also where the `printer`, `job`, `print`, `spool` or `order`
 * parameter of a text is an id, or its `slot` is a number of that printer's.
 * @param translator from `createTranslator`, which shows their ids
 */
export function withNames(translator: Translator, names: Partial<Names>): Translator {
  const named = { ...translator, ...names };
  // The overloads of `TFunction` cannot be implemented without a cast.
  const lookUp = translator.t as unknown as (key: unknown, params?: object) => string;
  const t = (key: unknown, given?: Readonly<Record<string, unknown>>) => {
    let params = given;
    for (const kind of NAMED_PARAMS) {
      const id = given?.[kind];
      if (typeof id === 'string') params = { ...params, [kind]: named[`${kind}Name`](id) };
    }
    const { printer, slot } = given ?? {};
    if (typeof printer === 'string' && typeof slot === 'number')
      params = { ...params, slot: named.slotName(printer, slot) ?? slot };
    const text = lookUp(key, params);
    return names.host ? NAME_HOST[named.language](text, named.isolate(names.host)) : text;
  };
  return { ...named, t: t as unknown as TFunction };
}

/** The translator for REST and the CLI, which always use English. */
export const ENGLISH: Translator = createTranslator({ language: 'en', locale: 'en' }, (text) => text);
