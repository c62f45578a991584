/** react-i18next's `Trans` needs a global instance for its options, even when `t` is passed in. */
import { createInstance } from 'i18next';
import { setI18n } from 'react-i18next';

/** Call once before the first render. The instance has no messages; they come from `useTranslator`. */
export function initTrans(): void {
  const instance = createInstance({
    fallbackLng: false,
    resources: {},
    // React already escapes values.
    interpolation: { escapeValue: false },
    initAsync: false,
  });
  void instance.init();
  setI18n(instance);
}
