import type { Translation } from '../language.ts';
import type { jobFiles as english } from '../en/job-files.ts';

export const jobFiles: Translation<typeof english> = {
  none: 'Keine Datei',
  queuedAtOnce: 'Geslicte Dateien werden sofort eingereiht.',
  deleted: 'Gelöschte Datei',
  part: 'Teil',
  ownPlates: 'Jeder Drucker nutzt seine eigene Platte. Die Angaben hier gelten für {{name}}.',
  setByOrder: 'Menge, Material und Farbe kommen aus der Bestellung und lassen sich dort ändern.',
  setByStock: 'Menge, Material und Farbe kommen aus dem Produkt und lassen sich dort ändern.',
  noSuchModel:
    'Kein Drucker passt. Leer lassen oder bei einem Drucker unter „Nimmt auch Dateien für“ eintragen.',
  slicerModelsHint: 'Andere Modelle, deren Dateien dieser Drucker drucken kann, oder sein Name im Slicer.',
};
