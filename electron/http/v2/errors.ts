/** Maps refusals to problem details that include the refusal's code and parameters. */
import { formatRefusal } from '../../../shared/contract/refusal-messages.ts';
import { ENGLISH, type Translator, withPrinterNames } from '../../../shared/i18n/translator.ts';
import type { Shop } from '../../../shared/domain/model.ts';
import type { Refusal, RefusalCode } from '../../../shared/domain/results.ts';
import { HttpError } from '../errors.ts';
import { printerNames } from '../../../shared/domain/printers/names.ts';

/** Conflicts with existing state are 409. Unlisted codes are 422. */
const STATUS: Readonly<Partial<Record<RefusalCode, 404 | 409>>> = {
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
  printing: 409,
  changedSince: 409,
  updateRequired: 409,
};

/** Messages show printers by name. Their parameters keep the ids. */
export const translatorFor = ({ printers }: Pick<Shop, 'printers'>): Translator =>
  withPrinterNames(ENGLISH, printerNames(printers));

export function refusalToHttpError(refusal: Refusal, translator = ENGLISH): HttpError {
  const { code, params } = refusal;
  return new HttpError(statusOf(refusal), formatRefusal(translator, refusal), {}, code, {
    params: { ...params },
  });
}

/** A batch takes the status of the command that was refused. */
function statusOf(refusal: Refusal): number {
  return refusal.code === 'inBatch' ? statusOf(refusal.params.refusal) : (STATUS[refusal.code] ?? 422);
}
