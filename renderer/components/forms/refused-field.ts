/** Maps refusals to form fields. */
import type { Refusal } from '#shared/domain/results.ts';

/** Returns the inner refusal of a batch, which the user sees as one action. */
export function unwrapBatchRefusal(refusal: Refusal): Refusal {
  return refusal.code === 'inBatch' ? unwrapBatchRefusal(refusal.params.refusal) : refusal;
}

/** Returns the field that the refusal concerns, or null to show it as a form-level error. */
export function refusedField(refusal: Refusal, fields: ReadonlySet<string>): string | null {
  const candidate = candidateOf(refusal);
  if (candidate === null || !fields.has(candidate)) return null;
  // With several materials, a refusal does not say which one it concerns.
  return [...fields].some((name) => name.endsWith(`_${candidate}`)) ? null : candidate;
}

function candidateOf(refusal: Refusal): string | null {
  switch (refusal.code) {
    case 'duplicateId':
      return 'id';
    case 'insufficientFilament':
      return 'weightMg';
    case 'noMaterial':
      return 'material';
    case 'oneId':
      return 'id';
    case 'noFile':
      return 'file';
    case 'noSuchPlate':
      return 'plateIndex';
    case 'duplicateExternalId':
      return 'externalId';
    case 'duplicateSku':
      return 'sku';
    case 'ownedJob':
    case 'tooManyPlates':
      return 'parts';
    case 'tooManyRejects':
    case 'notHeld':
      return 'badParts';
    case 'refundTooHigh':
      return 'refundCents';
    case 'tooManyToCancel':
      return 'units';
    case 'tooFewCopies':
      return 'copies';
    case 'running':
      return refusal.params.field;
    case 'choiceRequired':
      return refusal.params.detail;
    case 'badSnippet':
      return 'ejectSnippet';
    case 'emptyArea':
      return `clearsTo${refusal.params.axis}Mm`;
    case 'stackTooSmall':
      return 'plates';
    case 'slotTaken':
    case 'noSuchSlot':
      return 'slot';
    case 'reelUnknown':
    case 'belowEmptyWeight':
    case 'oneWeight':
      return 'grossMg';
    case 'duplicateProduct':
      return 'colour';
    case 'notFound':
    case 'retired':
      return refusal.params.kind;
    case 'noCopyLeft':
      return 'job';
    case 'printerBusy':
      return 'printer';
    default:
      return null;
  }
}
