/** What this window calls its records. A record that it does not have keeps its id. */
import type { StoreApi } from 'zustand';
import { shallow } from 'zustand/shallow';
import { productName } from '#shared/contract/refusal-messages.ts';
import { orderNumberIn } from '#shared/domain/orders/number.ts';
import { modelName } from '#shared/domain/machines/models.ts';
import { nameOfPrint } from '#shared/domain/prints/names.ts';
import type { Names } from '#shared/i18n/translator.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { type Replica, useReplica } from './replica-store.ts';
import { slotLabel } from '#shared/domain/machines/slot-states.ts';
import type { Filament, Job, JobView, Shop } from '#shared/domain/model.ts';
import { isolateRtl } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { weakMemo } from '../../lib/collections.ts';

/** A live or archived job with its name and figures. When those change, the replica replaces the job. */
export function jobView(job: Job): JobView;
export function jobView(job: Job | undefined): JobView | undefined;
export function jobView(job: Job | undefined): JobView | undefined {
  return viewJob(useReplica.getState().tables, job);
}

export const jobName = (id: string): string => jobView(useReplica.getState().tables.jobs.get(id))?.name ?? id;

const orderName = (id: string): string => orderNumberIn(useReplica.getState().tables.orders, id);

const colourNames = weakMemo((filaments: Shop['filaments']) =>
  distinct([...filaments.values()].flatMap(({ colour, retired }) => (retired ? [] : colour.toLowerCase()))),
);

const hasColourWord = (word: string): boolean =>
  colourNames(useReplica.getState().tables.filaments).some((name) =>
    ` ${name} `.includes(` ${word.toLowerCase()} `),
  );

export const partName = (id: string): string => useReplica.getState().tables.parts.get(id)?.name ?? id;

export function printName(id: string): string {
  const { tables } = useReplica.getState();
  const print = tables.prints.get(id);
  return (print && nameOfPrint(tables, print)) || id;
}

/** `Prusament PLA Galaxy Black`. */
export function filamentName(id: string): string {
  const filament = useReplica.getState().tables.filaments.get(id);
  return filament ? productName(filament) : id;
}

const shortName = (filament: Filament) => productName({ ...filament, maker: '' });

/** The filaments whose name would fit more than one spool. Retired ones count, since they appear in the history. */
const sharedNames = weakMemo((filaments: Shop['filaments']) => {
  const namesakes = [...Map.groupBy(filaments.values(), shortName).values()];
  return weakMemo((spools: Shop['spools']): ReadonlySet<string> => {
    const byFilament = Map.groupBy(spools.values(), ({ filament }) => filament);
    const shared = namesakes.filter((all) => all.flatMap(({ id }) => byFilament.get(id) ?? []).length > 1);
    return new Set(shared.flat().map(({ id }) => id));
  });
});

/** Whether it takes the id on a spool's label to tell it from another. */
export const hasNamesake = ({ spools, filaments }: Pick<Shop, 'spools' | 'filaments'>, spool: string) =>
  sharedNames(filaments)(spools).has(spools.get(spool)?.filament ?? '');

function describeSpool(id: string, place = ''): string {
  const { tables } = useReplica.getState();
  const filament = tables.filaments.get(tables.spools.get(id)?.filament);
  if (!filament) return id;
  const details = [hasNamesake(tables, id) ? id : '', place].filter(Boolean).map(isolateRtl).join(', ');
  return details === '' ? shortName(filament) : `${isolateRtl(shortName(filament))} (${details})`;
}

/** `PLA Galaxy Black (S-0004)`, for sentences about the past, in which the spool's present place would mislead. */
export const filamentOn = (spool: string): string => describeSpool(spool);

/** `PLA Galaxy Black (S-0004, Shelf B)`. A loaded spool is mentioned together with its printer, so it needs no place. */
export const spoolName = (id: string): string =>
  describeSpool(id, useReplica.getState().tables.spools.get(id)?.location);

function slotName(id: string, slot: number): string | null {
  const printer = useReplica.getState().tables.printers.get(id);
  return slot === 1 && printer?.slots === 1 ? null : slotLabel(printer, slot);
}

function shopModelName(slicedFor: string): string {
  const printers = [...useReplica.getState().tables.printers.values()].filter(({ retired }) => !retired);
  return modelName(slicedFor, printers);
}

/**
 * Reports the naming functions now and whenever a printer or the host is renamed. That re-renders every text, so jobs and prints,
 * which come and go all day, are looked up when a text is formatted instead.
 */
export function trackNames(
  replica: StoreApi<Replica>,
  onChange: (names: Names) => void,
  isRemote = false,
): void {
  let host: string | undefined;
  let known = new Map<string, string>();
  const report = () =>
    onChange({
      printerName: (id) => known.get(id) ?? id,
      jobName,
      printName,
      spoolName,
      orderName,
      hasColourWord,
      slotName,
      filamentName,
      modelName: shopModelName,
      host,
    });
  report();
  if (isRemote)
    replica.subscribe(({ health }) => {
      const name = health?.members.find(({ self }) => self)?.name;
      if (name === undefined || name === host) return;
      host = name;
      report();
    });
  replica.subscribe(({ tables: { printers } }, previous) => {
    if (printers === previous.tables.printers) return;
    const named = [...printers.values()].filter(({ id, name }) => name !== id);
    const names = new Map(named.map(({ id, name }) => [id, name]));
    if (shallow(names, known)) return;
    known = names;
    report();
  });
}
