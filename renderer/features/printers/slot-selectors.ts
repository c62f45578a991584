import type { SlotQuestion } from '#shared/attention/slots.ts';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import type { TrayFacts } from '#shared/domain/machines/schema.ts';
import { reportedContent } from '#shared/domain/machines/slot-states.ts';
import type { Translator } from '#shared/i18n/translator.ts';

/** What a tray reports, such as `PLA Red`. */
export function formatReported(translator: Translator, tray: TrayFacts | undefined): string {
  const content = reportedContent(tray);
  return content ? formatMaterial(translator, content) : translator.t('live.tray.undescribed');
}

export function formatQuestion(translator: Translator, question: SlotQuestion): string {
  const { label, tray, spool, recorded, reason } = question;
  if (reason === 'unlinked') return '';
  const text = translator.t(`printers.slots.doubt.${reason}`, {
    spool: spool ?? '',
    recorded: recorded ? formatMaterial(translator, recorded) : '',
    reported: formatReported(translator, tray),
  });
  return label === null ? text : translator.t('printers.slots.about', { slot: label, text });
}
