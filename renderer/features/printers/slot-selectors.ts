import { formatMaterial } from '../../../shared/contract/blocker-messages.ts';
import type { Shop } from '../../../shared/domain/model.ts';
import { type TrayFacts, UNKNOWN_MACHINE } from '../../../shared/domain/printers/machine.ts';
import {
  type Content,
  contentOf,
  contradicts,
  reportedContent,
  type SlotState,
  slotStates,
} from '../../../shared/domain/printers/slot-states.ts';
import type { Translator } from '../../../shared/i18n/translator.ts';

/** A slot whose spool is in doubt, or that has filament but no spool. */
export type SlotQuestion = Readonly<{
  slot: number;
  /** Null if the printer has only one slot. */
  label: string | null;
  tray: TrayFacts | undefined;
  spool: string | null;
  recorded: Content | null;
  reason: 'unlinked' | 'differs' | 'empty' | 'changed' | 'edited';
}>;

/** Reads the committed facts and not the live status, so that a flapping sensor does not ask again and again. */
export function slotQuestions({ printers, spools, filaments }: Shop, id: string): readonly SlotQuestion[] {
  const printer = printers.get(id);
  if (printer === undefined) return [];
  const slots = slotStates(printer, printer.connection?.machine ?? UNKNOWN_MACHINE, (linked) => {
    const spool = spools.get(linked);
    const filament = filaments.get(spool?.filament ?? '');
    return spool && filament && { spool, filament };
  });
  return slots.flatMap((state) => {
    const { slot, label, tray, linked } = state;
    const reason = reasonOf(state, slots.length);
    if (reason === null) return [];
    const [spool, recorded] = linked ? [linked.spool.id, contentOf(linked.filament)] : [null, null];
    return { slot, label: slots.length > 1 ? label : null, tray, spool, recorded, reason };
  });
}

function reasonOf(
  { tray, linked, inDoubt, empty, content }: SlotState,
  slots: number,
): SlotQuestion['reason'] | null {
  // A spool holder beside a changer reports what was last entered, even when it is empty.
  if (linked === undefined)
    return tray?.loaded === true || (content !== null && (!tray?.external || slots === 1))
      ? 'unlinked'
      : null;
  if (!inDoubt) return null;
  if (empty) return tray?.external ? null : 'empty';
  return contradicts(tray, linked.filament) ? 'differs' : (linked.spool.doubt ?? 'changed');
}

/** What a tray reports, such as `PLA Red`. */
export function formatReported(translator: Translator, tray: TrayFacts | undefined): string {
  const content = reportedContent(tray);
  return content ? formatMaterial(translator, content) : translator.t('live.tray.undescribed');
}

export function formatQuestion(translator: Translator, question: SlotQuestion): string {
  const { label, tray, spool, recorded, reason } = question;
  const text = translator.t(`printers.slots.doubt.${reason}`, {
    spool: spool ?? '',
    recorded: recorded ? formatMaterial(translator, recorded) : '',
    reported: formatReported(translator, tray),
  });
  return label === null ? text : translator.t('printers.slots.about', { slot: label, text });
}
