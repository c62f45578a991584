/** What a printer can start as soon as a person has answered for its failed print and cleared its plate. */
import { useMemo, useSyncExternalStore } from 'react';
import { previewStarts } from '#shared/dispatch/preview.ts';
import { isAutomatic } from '#shared/domain/machines/confirmation.ts';
import type { Print, Shop } from '#shared/domain/model.ts';
import { isHeld } from '#shared/domain/preflight/automatic.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { storeOf, usePlan } from '../dispatch/plan-store.ts';
import { isReadyAfter } from '../dispatch/selectors.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useQueueShop } from '../jobs/queue-store.ts';
import { directStart, plannedStart } from './direct-start.ts';

type Answer = Readonly<{ print: string; releases: boolean; holdsJob?: boolean }>;

/** The shop as it will be after the answer, as far as that decides a start. */
function answered<S extends Shop>(shop: S, { print: id, releases, holdsJob = false }: Answer): S {
  const print = shop.prints.get(id);
  const printer = shop.printers.get(print?.printer);
  const job = shop.jobs.get(print?.job);
  if (!print || !printer) return shop;
  const ends = printer.print === id;
  const printers = new Map(shop.printers).set(printer.id, {
    ...printer,
    ...(ends && { print: null, state: NEEDS_CLEARING }),
    ...(releases && { fault: null }),
  });
  const jobs = new Map(shop.jobs);
  if (job) jobs.set(job.id, { ...job, running: job.running - Number(ends), held: job.held || holdsJob });
  return { ...shop, printers, jobs };
}

/** `again` starts the same job. `other` is what dispatch starts instead, and is undefined until that is known. */
export function useStartsAfterFailure({ id: print, printer, job }: Print, releases: boolean) {
  const { tables } = useQueueShop();
  const shop = useMemo(() => answered(tables, { print, releases }), [tables, print, releases]);
  const again = useMemo(() => directStart(shop, printer, job), [shop, printer, job]);
  const store = useMemo(
    () =>
      storeOf(function* (input) {
        const held = answered(input.shop, { print, releases, holdsJob: true });
        const record = held.printers.get(printer);
        if (!record || !isAutomatic(record) || isHeld(record, settingsOf(held))) return { start: null };
        const previews = yield* previewStarts({ ...input, shop: held });
        return { start: plannedStart(held, record, previews.get(printer)) };
      }),
    [print, printer, releases],
  );
  const planned = useSyncExternalStore(store.subscribe, store.get);
  const isDelayed = usePlan(({ delay }) => delay !== null);
  const isReady = useLivePrinter(printer, (live) =>
    isReadyAfter('clear', { ...live, printer: shop.printers.get(printer) ?? live.printer }, shop),
  );
  return { again, other: isReady && !isDelayed ? planned?.start : null };
}
