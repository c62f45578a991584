import type { Refusal } from '../../domain/results.ts';

/** Returns the field that a refusal concerns, or null for the whole row. */
export function refusedField(refusal: Refusal): string | null {
  switch (refusal.code) {
    case 'duplicateId':
      return 'id';
    case 'duplicateProduct':
      return 'colour';
    case 'duplicateSku':
      return 'sku';
    case 'notFound':
      return refusal.params.kind;
    case 'insufficientFilament':
    case 'noWeight':
      return 'weightMg';
    case 'noMaterial':
      return 'material';
    case 'noFile':
      return 'file';
    case 'partsConflict':
    case 'tooFewCopies':
      return 'copies';
    case 'materialsConflict':
    case 'running':
      return refusal.params.field;
    case 'slotTaken':
    case 'noSuchSlot':
      return 'slot';
    case 'printing':
      return 'printer';
    default:
      return null;
  }
}
