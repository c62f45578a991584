import { stopsShort } from '../domain/ejection/reach.ts';
import { ignoredWaits, snippetFault, unknownCommands } from '../domain/ejection/snippet.ts';
import type { Printer } from '../domain/model.ts';
import type { Translator } from '../i18n/translator.ts';

/** Why a printer's ejection G-code may not work, or null. A stored one can have a fault, as after a change to a macro. */
export function formatSnippetWarning({ t }: Translator, printer: Printer): string | null {
  if (printer.ejectSnippet === '') return null;
  const fault = snippetFault(printer);
  if (fault)
    return t('ejection.refused', { reason: t(`ejection.obstacles.${fault.problem}`), text: fault.text });
  const commands = unknownCommands(printer).join(', ');
  if (commands !== '') return t('ejection.unknownCommands', { commands });
  if (stopsShort(printer)) return t('ejection.shortPush.detail');
  const waits = ignoredWaits(printer).join(', ');
  return waits === '' ? null : t('ejection.ignoredWaits', { waits });
}
