import type { Translation } from '../language.ts';
import type { jobFiles as english } from '../en/job-files.ts';

export const jobFiles: Translation<typeof english> = {
  none: 'Keine Datei',
  deleted: 'Gelöschte Datei',
  name: 'Auftragsname',
  alternate: 'Datei für ein anderes Druckermodell',
  nextAlternate: 'Datei für ein anderes Druckermodell ({{number}})',
  noSuchModel:
    'Kein Drucker passt. Leer lassen oder bei einem Drucker unter „Nimmt auch Dateien für“ eintragen.',
  slicerModelsHint: 'Andere Modelle, deren Dateien dieser Drucker drucken kann, oder sein Name im Slicer.',
};
