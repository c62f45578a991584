/** Maps refusals and printers' problems to problem details that include their code and parameters. */
import { toReason } from '#shared/contract/preflight.ts';
import { formatPrinterProblem } from '#shared/contract/printer-messages.ts';
import type { PrinterProblem } from '#shared/contract/printer-status.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import { ENGLISH, type Translator, withNames } from '#shared/i18n/translator.ts';
import type { Shop } from '#shared/domain/model.ts';
import { orderNumberIn } from '#shared/domain/orders/number.ts';
import type { Blocker } from '#shared/domain/preflight/schema.ts';
import type { Refusal, RefusalCode } from '#shared/domain/results.ts';
import { HttpError } from '../errors.ts';
import { printerNames } from '#shared/domain/printers/names.ts';

/** Conflicts with existing state are 409. Unlisted codes are 422. */
const STATUS: Readonly<Partial<Record<RefusalCode, 403 | 404 | 409>>> = {
  notFound: 404,
  duplicateId: 409,
  duplicateName: 409,
  lastAdmin: 409,
  shopKeyMissing: 409,
  duplicateProduct: 409,
  printerBusy: 409,
  slotTaken: 409,
  inUse: 409,
  fileInUse: 409,
  fileNeeded: 409,
  duplicateSku: 409,
  duplicateVariant: 409,
  notYours: 403,
  partShared: 403,
  duplicateExternalId: 409,
  printing: 409,
  changedSince: 409,
  alreadyDone: 409,
  materialFixed: 409,
  printFinished: 409,
  superseded: 409,
};

/** Messages show printers by name, and orders by their store's number. Their parameters keep the ids. */
export const translatorFor = ({ printers, orders }: Pick<Shop, 'printers' | 'orders'>): Translator =>
  withNames(ENGLISH, { printerName: printerNames(printers), orderName: (id) => orderNumberIn(orders, id) });

/** @param blockers why a start was refused; used unless the refusal lists its own blockers */
export function refusalToHttpError(
  refusal: Refusal,
  translator = ENGLISH,
  blockers: readonly Blocker[] = [],
): HttpError {
  const { code, params } = refusal;
  const reasons = (ownBlockers(refusal) ?? blockers).map((blocker) => toReason(translator, blocker));
  return new HttpError(statusOf(refusal), formatRefusal(translator, refusal), {}, code, {
    params: { ...params, ...(reasons.length > 0 && { reasons }) },
  });
}

function ownBlockers(refusal: Refusal): readonly Blocker[] | null {
  if (refusal.code === 'inBatch') return ownBlockers(refusal.params.refusal);
  return refusal.code === 'doesNotFit' ? refusal.params.reasons : null;
}

/** A batch takes the status of the command that was refused. */
function statusOf(refusal: Refusal): number {
  return refusal.code === 'inBatch' ? statusOf(refusal.params.refusal) : (STATUS[refusal.code] ?? 422);
}

export function throwNoForecast(): never {
  throw new HttpError(503, ENGLISH.t('attention.titles.noForecast'), { 'retry-after': '10' }, 'noForecast');
}

const PROBLEM_STATUS: Readonly<Partial<Record<PrinterProblem['code'], number>>> = {
  notConnected: 409,
  notPrinting: 409,
  controlOff: 409,
  unsupportedControl: 409,
  notReady: 409,
  busy: 409,
  refused: 409,
  switchedOff: 409,
  fileMissing: 409,
  printing: 409,
  held: 409,
  plateNotClear: 409,
  plateUnknown: 409,
  wrongMaterial: 409,
  lastObject: 409,
  noPlug: 409,
  plugChanged: 409,
  noRelay: 422,
  plugSwitching: 409,
  plugLoaded: 409,
  hot: 409,
  notKnownIdle: 409,
  superseded: 409,
  outOfRange: 422,
  unknownObject: 422,
  readOnly: 503,
  timeout: 504,
  noEffect: 504,
  notStopped: 504,
};

export function problemToHttpError(problem: PrinterProblem): HttpError {
  const { code, detail } = problem;
  return new HttpError(PROBLEM_STATUS[code] ?? 502, formatPrinterProblem(ENGLISH, problem), {}, code, {
    params: { detail },
  });
}
