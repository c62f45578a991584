/**
 * Select options built from live records. The selected option stays listed when it becomes unavailable, so
 * the shop can refuse it; otherwise the select would silently submit its first option.
 */
import { useWatch } from 'react-hook-form';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { formatBlocker } from '#shared/contract/blocker-messages.ts';
import type { Printer } from '#shared/domain/model.ts';
import { recordBlockers, statusBlockers } from '#shared/domain/preflight/availability.ts';
import { severityOf } from '#shared/domain/preflight/blockers.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { useQueueShop } from '../queue-store.ts';
import type { QueueShop } from '../start-plan.ts';
import { useReplica, useTable } from '../../../store/replica/replica-store.ts';
import { waitingJobCounts } from '../selectors.ts';
import { printersInOrder, slotsOf, getPrinterState } from '../../../store/replica/printer-selectors.ts';

/** A printer without a print is idle, or only waits for its plate, if nothing else is in the way. */
function formatState(translator: Translator, printer: Printer, statuses: QueueShop['statuses']): string {
  const state = getPrinterState(printer);
  const blocker = [
    ...recordBlockers(printer),
    ...(statuses ? statusBlockers(printer, statuses.get(printer.id)) : []),
  ].find((candidate) => candidate.code !== NEEDS_CLEARING && severityOf(candidate) !== 'manual');
  return (state === 'free' || state === NEEDS_CLEARING) && blocker
    ? formatBlocker(translator, blocker)
    : translator.t(`forms.choose.state.${state}`);
}

/**
 * Options for the `printer` field.
 * @param none label of the empty option
 */
export function PrinterOptions({ none }: Readonly<{ none: string }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { printers, statuses } = useQueueShop(({ tables }) => tables);
  const chosen = useWatch<Record<string, string>>({ name: 'printer' });
  const queuedCounts = useReplica(({ tables }) => waitingJobCounts(tables.jobs));
  return (
    <>
      <option value="">{none}</option>
      {printersInOrder(printers)
        .filter((printer) => !printer.retired || printer.id === chosen)
        .map((printer) => {
          const waiting = queuedCounts.get(printer.id) ?? 0;
          const params = {
            printer: printer.id,
            name: `${printer.maker} ${printer.model}`,
            state: formatState(translator, printer, statuses),
          };
          return (
            <option key={printer.id} value={printer.id}>
              {waiting > 0
                ? t('forms.choose.printerWaiting', { ...params, waiting: String(waiting) })
                : t('forms.choose.printerState', params)}
            </option>
          );
        })}
    </>
  );
}

/** Options for the `to` field: the shelf or a slot. A slot's value is `PRINTER/SLOT`. */
export function SlotOptions({ spool }: Readonly<{ spool: string }>) {
  const { t } = useTranslator();
  const printers = useTable('printers');
  const chosen = useWatch<Record<string, string>>({ name: 'to' });
  return (
    <>
      <option value="">{t('forms.choose.onShelf')}</option>
      {printersInOrder(printers)
        .filter((printer) => !printer.retired || chosen.startsWith(`${printer.id}/`))
        .map((printer) => (
          <optgroup key={printer.id} label={printer.name}>
            {slotsOf(printer).map(({ slot, spool: loaded }) => {
              const place =
                printer.slots === 1
                  ? t('forms.choose.inPrinter', { printer: printer.id })
                  : t('forms.choose.inSlot', { printer: printer.id, slot });
              return (
                <option key={slot} value={`${printer.id}/${slot}`}>
                  {loaded === null || loaded === spool
                    ? place
                    : t('forms.choose.replacing', { place, spool: loaded })}
                </option>
              );
            })}
          </optgroup>
        ))}
    </>
  );
}
