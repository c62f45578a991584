import type { Content } from '#shared/domain/machines/slot-states.ts';
import { reportedContent, unrecordedIn } from '#shared/domain/machines/slot-states.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import { weakMemo } from '#shared/lib/weak-memo.ts';
import { ADD, slotChoices } from '../today/slot-choices.ts';

type ReportedSpool = Content & Readonly<{ printer: string; slot: number }>;

const hasUnrecorded = weakMemo((printer: Printer) => !printer.retired && unrecordedIn(printer).some(Boolean));

/** The spools that printers describe, and that cannot be one that the records have on a shelf. */
export const reportedSpools = weakMemo((shop: Shop): readonly ReportedSpool[] =>
  [...shop.printers.values()].filter(hasUnrecorded).flatMap((printer) =>
    slotChoices(shop, printer).flatMap(({ slot, tray, from, preselected }) => {
      const content = reportedContent(tray);
      return content && from === null && preselected === ADD ? { ...content, printer: printer.id, slot } : [];
    }),
  ),
);
