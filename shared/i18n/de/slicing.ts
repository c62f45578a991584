import type { Translation } from '../language.ts';
import type { slicing as english } from '../en/slicing.ts';

export const slicing: Translation<typeof english> = {
  toSlice: 'Zu slicen',
  toReview: 'Slicing prüfen',
  states: {
    slicing: 'Wird geslict, {{percent}} %',
    review: 'Gedruckt wird nach der Freigabe.',
    noProfile: 'Von Hand slicen oder eine Datei als Vorlage für neue Teile wählen.',
    noProfileFor: 'Von Hand slicen oder eine {{material}}-Datei als Vorlage für neue Teile wählen.',
    noSlicer: 'Kein eingeschalteter Computer hat PrusaSlicer. Installieren oder von Hand slicen.',
    oldSlicer:
      'Kein eingeschalteter Computer hat PrusaSlicer {{version}} oder neuer. Aktualisieren oder von Hand slicen.',
  },
  problems: {
    tooLarge: 'Es passt nicht auf den Drucker. Skalieren oder auf eine andere Seite legen.',
    failed: 'PrusaSlicer konnte es nicht slicen.',
    badOutput: 'Das Ergebnis von PrusaSlicer lässt sich nicht drucken.',
    timeout: 'Das Slicen dauerte zu lange und wurde beendet.',
    outOfMemory: 'Das Slicen brauchte zu viel Speicher und wurde beendet.',
    unavailable: 'Es lässt sich gerade nicht slicen. PrintRaft versucht es weiter.',
    cancelled: 'Das Slicen wurde abgebrochen.',
  },
  refusals: {
    notSlicedYet: '{{name}} ist noch nicht geslict. In eine Bestellung aufnehmen oder zuerst slicen.',
    noModel: '{{name}} hat kein Modell.',
    twoModels:
      'Ein Teil hat nur ein Modell, und {{name}} brächte ein zweites mit. Zuerst das ältere Modell löschen.',
    notProfile:
      '{{name}} eignet sich nicht als Profil. Eine Datei wählen, die PrusaSlicer für ein Filament geslict hat.',
    fileIsProfile: 'Die Datei {{name}} wird noch als Vorlage für neue Teile gebraucht.',
  },
};
