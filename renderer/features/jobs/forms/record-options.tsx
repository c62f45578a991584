/**
 * Select options built from live records. The selected option stays listed when it becomes unavailable, so
 * the shop can refuse it; otherwise the select would silently submit its first option.
 */
import { memo, type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useWatch } from 'react-hook-form';
import { productName } from '../../../../shared/contract/refusal-messages.ts';
import type { Filament, Shop, Spool } from '../../../../shared/domain/model.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { formatBlocker } from '../../../../shared/contract/blocker-messages.ts';
import type { Printer } from '../../../../shared/domain/model.ts';
import { recordBlockers, statusBlockers } from '../../../../shared/domain/preflight/availability.ts';
import { severityOf } from '../../../../shared/domain/preflight/blockers.ts';
import type { Translator } from '../../../../shared/i18n/translator.ts';
import { useQueueShop } from '../queue-store.ts';
import type { QueueShop } from '../start-plan.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { filamentsInOrder, freeMg, spoolsOf } from '../../filament/selectors.ts';
import { waitingJobCounts } from '../selectors.ts';
import { printersInOrder, slotsOf, getPrinterState } from '../../../store/replica/printer-selectors.ts';

/** A printer without a print is idle, or only waits for its plate, if nothing else is in the way. */
function formatState(translator: Translator, printer: Printer, statuses: QueueShop['statuses']): string {
  const state = getPrinterState(printer);
  const blocker = [
    ...recordBlockers(printer),
    ...(statuses ? statusBlockers(printer, statuses.get(printer.id)) : []),
  ].find((one) => one.code !== 'plate' && severityOf(one) !== 'manual');
  return (state === 'free' || state === 'plate') && blocker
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

type SpoolOptionsProps = Readonly<{
  /** The field's name, if it is not `spool`. */
  name?: string;
  none: string;
  /** Lists this printer's slots first, and excludes spools that are printing on other printers. */
  printer?: string;
  /** A spool to leave out. */
  except?: string;
  /** Limits the spools that are not in `printer`. */
  accepts?: (spool: Spool, filament: Filament) => boolean;
  /** Also lists retired spools, which a past print may have used up. */
  withRetired?: boolean;
  /** Replaces the options for the printer's slots. */
  children?: ReactNode;
}>;

/** Spools rendered per batch. */
const BATCH_SIZE = 250;

/**
 * Options for the `spool` field: active spools grouped by filament, with free weight and location. Renders in
 * batches, the selected spool first, so the form opens quickly with thousands of spools.
 */
export function SpoolOptions(props: SpoolOptionsProps) {
  const { name = 'spool', none, printer = '', except, accepts, withRetired, children } = props;
  const filaments = useReplica(({ tables }) => tables.filaments);
  const spools = useReplica(({ tables }) => tables.spools);
  const chosen = useWatch<Partial<Record<string, string>>>({ name }) ?? '';
  const [renderedCount, setRenderedCount] = useState(BATCH_SIZE);
  useEffect(() => {
    if (renderedCount >= spools.size) return;
    const next = setTimeout(() => setRenderedCount(renderedCount + BATCH_SIZE));
    return () => clearTimeout(next);
  }, [renderedCount, spools.size]);
  const first = useRef<HTMLOptionElement>(null);
  // A select ignores a value set before its option exists.
  useLayoutEffect(() => {
    const field = first.current?.closest('select');
    if (field) field.value = chosen;
  });
  return (
    <>
      <option ref={first} value="">
        {none}
      </option>
      {children ?? <LoadedSpools printer={printer} except={except} />}
      {groupsOf(filamentsInOrder(filaments), spools, renderedCount, chosen).map((group) => (
        <SpoolGroup
          key={group.filament.id}
          {...group}
          except={except}
          printer={printer}
          accepts={accepts}
          withRetired={withRetired}
        />
      ))}
    </>
  );
}

function LoadedSpools({ printer, except }: Pick<SpoolGroupProps, 'printer' | 'except'>) {
  const { t, number, roundedWeight: roughly } = useTranslator();
  const { printers, spools, filaments } = useReplica(({ tables }) => tables);
  const options = (printers.get(printer)?.loaded ?? []).flatMap((id, index) => {
    const spool = spools.get(id ?? '');
    const filament = filaments.get(spool?.filament ?? '');
    if (!spool || !filament || id === except) return [];
    const params = {
      spool: spool.id,
      name: productName(filament),
      free: roughly(Math.max(0, freeMg(spool))),
    };
    return (
      <option key={spool.id} value={spool.id}>
        {t('materials.slot', { slot: number(index + 1) })}: {t('forms.choose.spoolFree', params)}
      </option>
    );
  });
  return (
    options.length > 0 && <optgroup label={t('forms.choose.inPrinter', { printer })}>{options}</optgroup>
  );
}

/** Returns the groups of the first `renderedCount` spools, plus the group of the selected spool. */
function groupsOf(
  filaments: readonly Filament[],
  spools: Shop['spools'],
  renderedCount: number,
  chosen: string,
): readonly Omit<SpoolGroupProps, 'except' | 'printer' | 'accepts'>[] {
  const groups = [];
  let before = 0;
  for (const filament of filaments) {
    const all = spoolsOf(spools, filament.id);
    const selectedInGroup = all.some(({ id }) => id === chosen) ? chosen : '';
    if (before < renderedCount || selectedInGroup !== '')
      groups.push({ filament, all, chosen: selectedInGroup, isRendered: before < renderedCount });
    before += all.length;
  }
  return groups;
}

type SpoolGroupProps = Readonly<{
  filament: Filament;
  all: readonly Spool[];
  /** Empty if the selected spool is in another group. */
  chosen: string;
  /** If false, only the selected spool is rendered. */
  isRendered: boolean;
  except: string | undefined;
  accepts: SpoolOptionsProps['accepts'];
  withRetired?: boolean;
  /** Unless empty, excludes spools that are loaded in this printer or printing on another. */
  printer: string;
}>;

/** Memoised so later batches do not re-render it. */
const SpoolGroup = memo(function SpoolGroup(props: SpoolGroupProps) {
  const { filament, all, chosen, isRendered, except, printer, accepts, withRetired = false } = props;
  const { t, roundedWeight: roughly } = useTranslator();
  const name = productName(filament);
  const isElsewhere = (spool: Spool) => printer !== '' && spool.printingMg > 0 && spool.printer !== null;
  const shown = all
    .filter((spool) => spool.printer !== printer)
    .filter(
      (spool) =>
        spool.id === chosen ||
        (isRendered &&
          (withRetired || !spool.retired) &&
          spool.id !== except &&
          !isElsewhere(spool) &&
          (accepts?.(spool, filament) ?? true)),
    );
  if (shown.length === 0) return null;
  return (
    <optgroup label={name}>
      {shown.map((spool) => {
        const params = { spool: spool.id, name, free: roughly(Math.max(0, freeMg(spool))) };
        return (
          <option key={spool.id} value={spool.id}>
            {spool.printer === null
              ? t('forms.choose.spoolFree', params)
              : t('forms.choose.spoolFreeIn', { ...params, printer: spool.printer })}
          </option>
        );
      })}
    </optgroup>
  );
});

/** Options for the `to` field: the shelf or a slot. A slot's value is `PRINTER/SLOT`. */
export function SlotOptions({ spool }: Readonly<{ spool: string }>) {
  const { t } = useTranslator();
  const printers = useReplica(({ tables }) => tables.printers);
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
                  : t('forms.choose.inSlot', { printer: printer.id, slot: String(slot) });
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
