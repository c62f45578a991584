/** Maps refusals to problem details that include the refusal's code and parameters. */
import { formatRefusal } from '../../../shared/contract/refusal-messages.ts';
import { ENGLISH } from '../../../shared/i18n/translator.ts';
import type { Refusal, RefusalCode } from '../../../shared/domain/results.ts';
import { HttpError } from '../errors.ts';

/** Conflicts with existing state are 409. Unlisted codes are 422. */
const STATUS: Readonly<Partial<Record<RefusalCode, 404 | 409>>> = {
  notFound: 404,
  duplicateId: 409,
  duplicateProduct: 409,
  printerBusy: 409,
  slotTaken: 409,
  inUse: 409,
  printing: 409,
  changedSince: 409,
};

export function refusalToHttpError(refusal: Refusal): HttpError {
  const { code, params } = refusal;
  return new HttpError(statusOf(refusal), formatRefusal(ENGLISH, refusal), {}, code, {
    params: { ...params },
  });
}

/** A batch takes the status of the command that was refused. */
function statusOf(refusal: Refusal): number {
  return refusal.code === 'inBatch' ? statusOf(refusal.params.refusal) : (STATUS[refusal.code] ?? 422);
}
