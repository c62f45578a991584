import type { Translation } from '../language.ts';
import type { materials as english } from '../en/materials.ts';

export const materials: Translation<typeof english> = {
  numbered: 'Material {{number}}',
  add: 'Material hinzufügen',
  remove: 'Material {{number}} entfernen',
  colourRequired: 'Farbe erforderlich',
  notStocked: 'Nicht auf Lager. Der Auftrag wartet und erscheint unter „Nachzubestellen“.',
};
