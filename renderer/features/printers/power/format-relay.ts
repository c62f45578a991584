import type { FoundRelay } from '#shared/contract/plugs.ts';
import type { Translator } from '#shared/i18n/translator.ts';

/** `On, 12 W`, `Off` or `Unknown`. */
export function formatRelayState({ t }: Translator, { on, watts }: Pick<FoundRelay, 'on' | 'watts'>): string {
  if (on === null) return t('power.states.unknown');
  if (!on) return t('power.states.off');
  return watts === null ? t('power.states.on') : t('power.states.drawing', { watts: Math.round(watts) });
}
