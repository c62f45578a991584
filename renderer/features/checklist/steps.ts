/** What a new shop has left to do, given what it is for. */
import { requiresSignIn } from '#shared/domain/access/permissions.ts';
import { needsTrialPrint } from '#shared/domain/machines/confirmation.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import { type Purpose, settingsOf } from '#shared/domain/settings/schema.ts';
import { reportedSpools } from '../filament/reported-spools.ts';
import { isSample } from '../samples/sample-data.ts';

/** Sample data does not count. */
const own = <R extends Readonly<{ id: string }>>(table: ReadonlyMap<string, R>) =>
  table.values().filter(({ id }) => !isSample(id));

const mayStartItself = (printer: Printer) =>
  !printer.retired && printer.connection !== null && !needsTrialPrint(printer);

/** The printers that could start jobs by themselves, and do not yet. */
export const startedByHand = ({ printers }: Pick<Shop, 'printers'>): string[] =>
  own(printers)
    .filter((printer) => mayStartItself(printer) && !printer.autoDispatch)
    .map(({ id }) => id)
    .toArray();

const hasPrinter = (shop: Shop) => own(shop.printers).some(({ retired }) => !retired);
const hasOrder = (shop: Shop) => shop.orders.size > 0;

/** Whether the files that arrive are a new seller's catalogue, which must not be printed before anybody has ordered it. */
export const isAddingCatalogue = (shop: Shop): boolean =>
  settingsOf(shop).purpose === 'selling' &&
  shop.products.size === 0 &&
  !hasOrder(shop) &&
  !own(shop.jobs).some(() => true);

const FIRST_PRINT = ['printer', 'file', 'print'] as const;
const PATHS = {
  selling: ['printer', 'library', 'products', 'orders', 'spools', 'autoStart', 'print'],
  service: ['printer', 'spools', 'prices', 'details', 'quote', 'autoStart', 'print'],
  class: ['printer', 'signIn', 'pupils', 'print'],
  personal: FIRST_PRINT,
} as const;
export type Step = (typeof PATHS)[Purpose][number];

const IS_DONE: Readonly<Record<Step, (shop: Shop) => boolean>> = {
  printer: hasPrinter,
  spools: (shop) => own(shop.spools).some(() => true) && reportedSpools(shop).length === 0,
  file: (shop) => own(shop.jobs).some(({ completedAt, done }) => completedAt === null || done > 0),
  library: (shop) => shop.files.size > 0,
  products: (shop) => shop.products.size > 0,
  orders: hasOrder,
  prices: (shop) => settingsOf(shop).hourlyRateCents !== null,
  details: (shop) => settingsOf(shop).shopAddress !== '',
  quote: hasOrder,
  signIn: requiresSignIn,
  pupils: (shop) => shop.users.values().some(({ role }) => role === 'submitter'),
  autoStart: (shop) => shop.printers.values().some(({ autoDispatch }) => autoDispatch),
  print: (shop) => own(shop.jobs).some(({ done }) => done > 0),
};

/** The steps in order. Auto-start is left out if the shop has printers, and none of them can do it. */
export function setupSteps(shop: Shop): readonly Readonly<{ step: Step; isDone: boolean }>[] {
  const { purpose } = settingsOf(shop);
  const lacksAutoStart = hasPrinter(shop) && !shop.printers.values().some(mayStartItself);
  return (purpose === null ? FIRST_PRINT : PATHS[purpose])
    .filter((step) => step !== 'autoStart' || !lacksAutoStart)
    .map((step) => ({ step, isDone: IS_DONE[step](shop) }));
}
