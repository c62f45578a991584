import type { Translation } from '../language.ts';
import type { slicing as english } from '../en/slicing.ts';

export const slicing: Translation<typeof english> = {
  toFill: 'Datei fehlt',
  toSlice: 'Zu slicen',
  toReview: 'Slicing prüfen',
  title: 'Slicen',
  model: 'Modell',
  notSliced: 'Noch nicht geslict',
  view: '3D-Ansicht. Zum Drehen ziehen oder die Pfeiltasten verwenden.',
  noSize: 'Größe unbekannt, bis PrusaSlicer es umgewandelt hat',
  slice: 'Slicen',
  cancel: 'Slicen abbrechen',
  check: 'Prüfen…',
  adjust: 'Anpassen…',
  checkTitle: 'So wird {{name}} geslict',
  approve: 'Freigeben',
  submitted: '{{name}} möchte {{number}} Stück.',
  approvesToo: 'Die Freigabe des Slicings gilt auch dafür.',
  decline: {
    open: 'Ablehnen…',
    title: 'Bestellung von {{name}} ablehnen?',
    description: 'Davon wird nichts mehr gedruckt. Wer sie eingereicht hat, sieht den Grund.',
    submit: 'Bestellung ablehnen',
  },
  download: 'Modell herunterladen',
  open: 'Im Slicer öffnen',
  openIn: 'In {{slicer}} öffnen',
  downloadPlate: 'Geslicte Datei herunterladen',
  saveReport: 'Bericht speichern',
  setUp: 'Slicen einrichten',
  changeProfile: 'Profil wechseln',
  noQuote:
    'Keine Schätzung, weil es dafür kein Profil gibt. Speichern und später slicen ist trotzdem möglich.',
  warnings: {
    unproven:
      'Dies ist die erste Platte aus einem experimentellen Profil. Im Slicer ansehen und den Start beobachten.',
    inches: 'Das ist winzig. Vermutlich wurde es in Zoll gezeichnet.',
    metres: 'Das ist winzig. Vermutlich wurde es in Metern gezeichnet.',
    plates: 'Dieses Projekt hat mehrere Platten, die als ein Teil gedruckt würden. Bitte von Hand slicen.',
    negativeVolumes:
      'Dieses Projekt hat negative Volumen, deren Löcher gefüllt würden. Bitte von Hand slicen.',
    modifiers: 'Dieses Projekt hat Modifikatoren, die ignoriert würden. Bitte von Hand slicen.',
    painting: 'Dieses Projekt ist bemalt, würde aber einfarbig gedruckt. Bitte von Hand slicen.',
    filaments:
      'Dieses Projekt hat mehrere Filamente oder Farben, würde aber mit einem gedruckt. Bitte von Hand slicen.',
    pauses:
      'Dieses Projekt pausiert oder führt in einer Höhe eigenen G-Code aus, was entfallen würde. Bitte von Hand slicen.',
    settings:
      'Dieses Projekt hat eigene Druckeinstellungen oder Stützen, bekäme aber die des Profils. Um sie zu behalten, bitte von Hand slicen.',
    unread:
      'Dieses Projekt wurde noch nicht auf Farben, Pausen und Einstellungen geprüft, die verloren gingen.',
    spreadOut:
      'So wie seine Objekte angeordnet sind, passen sie auf keinen der Drucker. Bitte von Hand slicen.',
    fitsNoPrinter: 'Es passt auf keinen der Drucker. Skalieren oder auf eine andere Seite legen.',
    open: 'Die Oberfläche hat Löcher, die der Slicer nach Gutdünken schließt.',
  },
  convert: { inches: 'Aus Zoll umrechnen', metres: 'Aus Metern umrechnen' },
  scale: {
    title: '{{name}} auf {{percent}} % skalieren',
    description:
      'Ein anderer Maßstab ist ein anderes Teil mit eigenen Platten und eigenem Bestand. Nur die angehakten Bestellungen erhalten ihn.',
    submit: 'Skalieren',
  },
  settings: {
    down: 'Seite auf dem Bett',
    supports: 'Stützen',
    infillPercent: 'Füllung',
    scalePercent: 'Maßstab (%)',
    asProfile: 'Wie Profil',
    on: 'Ein',
    off: 'Aus',
    percent: '{{percent}} %',
  },
  sides: { bottom: 'Unten', top: 'Oben', front: 'Vorn', back: 'Hinten', left: 'Links', right: 'Rechts' },
  profiles: {
    title: 'Profile',
    description: 'PrintRaft slict Modelle mit den Einstellungen von Dateien, die schon gut drucken.',
    hint: 'Eine Datei aus Bambu Studio, OrcaSlicer oder PrusaSlicer 2 kann ein Profil sein, eine je Druckermodell und Material. Das Slicen mit den ersten beiden ist experimentell.',
    add: 'Profil hinzufügen',
    use: 'Neue Teile so slicen',
    stop: 'Nicht mehr so slicen',
    check: 'Erstes Slicing prüfen',
    trust: 'Erstes Slicing ungeprüft drucken',
    review: 'Erstes Slicing wird geprüft',
    automatic: 'Erstes Slicing wird ungeprüft gedruckt',
    inUse: 'Neue Teile werden so geslict.',
    experimental: '{{slicer}} (experimentell)',
    twoColours: 'Zwei Farben',
    testAgain: 'Erneut testen',
    testing: 'Ein Testteil wird geslict…',
    passed: 'Das Testteil ist mit {{slicer}} {{version}} gelungen.',
    failedTitle: 'Profil nicht verwendbar',
    refused: 'Dieses Profil lässt sich nicht verwenden.',
    missing: 'Kein Computer, auf dem PrintRaft gerade läuft, hat {{slicer}} {{version}} oder neuer.',
  },
  computers: {
    title: 'Slicer',
    description: 'Jeder Computer, der den Slicer eines Profils hat, kann damit slicen.',
    program: 'Slicer auf diesem Computer',
    usual: 'PrintRaft sucht sie an den üblichen Orten.',
    elsewhere:
      'Wird ein installierter Slicer nicht gefunden, ihn an dieser Stelle in der Desktop-App jenes Computers wählen oder PrintRaft dort mit --slicer und seinem Pfad starten.',
    choose: 'Slicer wählen…',
    forget: '{{slicer}} vergessen',
    none: 'Nicht gefunden',
    tooNew: '{{slicer}} {{version}}, den PrintRaft nicht nutzen kann. Zusätzlich {{newest}} installieren.',
    unknown: 'Wird gesucht, sobald es ein Profil gibt',
  },
  states: {
    started: 'Wird geslict…',
    slicing: 'Wird geslict, {{percent}} %',
    review: 'Geslict. Gedruckt wird nach der Freigabe.',
    testFailed: 'Das Profil hat seinen Test nicht bestanden.',
    noProfile: 'Von Hand slicen oder in den Einstellungen ein Profil hinzufügen.',
    noProfileFor: 'Von Hand slicen oder in den Einstellungen ein Profil für {{material}} hinzufügen.',
    noSlicer:
      'Kein Computer, auf dem PrintRaft gerade läuft, hat {{slicer}}. Dort installieren oder von Hand slicen.',
    noConverter:
      'PrintRaft braucht {{slicer}} {{version}}, um eine STEP-Datei umzuwandeln, und slict sie dann mit dem Profil. Auf einem Computer mit PrintRaft installieren oder von Hand slicen.',
    newSlicer:
      'Die gefundene Version von {{slicer}} ist für PrintRaft zu neu. Zusätzlich {{version}} installieren oder von Hand slicen.',
    oldSlicer:
      'Kein Computer, auf dem PrintRaft gerade läuft, hat {{slicer}} {{version}} oder neuer. Dort installieren oder von Hand slicen.',
  },
  problems: {
    template: 'Die Vorlage konnte es nicht erzeugen.',
    ignored: 'OpenSCAD hat den Wert für diesen Parameter nicht übernommen:',
    unfilled:
      'Es würde den Beispieltext der Vorlage zeigen. Diesen Parameter aus einer Option füllen oder in der Vorlage verbergen:',
    readsFile:
      'Die Vorlage darf nur die Dateien ihrer ZIP-Datei und installierte Bibliotheken lesen, nicht aber diese:',
    lacksFile:
      'Die Vorlage braucht diese Datei. Mit der Vorlage in einer ZIP-Datei hinzufügen oder die Zeile entfernen, die sie nennt:',
    emptyColour: 'Die Vorlage zeichnet für diese Farbe nichts:',
    wholeColour: 'Die Vorlage zeichnet für diese Farbe das ganze Teil und lässt der anderen nichts übrig:',
    noZip: 'Die ZIP-Datei der Vorlage ist nicht mehr in der Bibliothek. Die Vorlage damit ersetzen.',
    font: 'Diese Schrift auf dem Computer mit OpenSCAD installieren oder mit der Vorlage in einer ZIP-Datei hinzufügen:',
    glyph: 'Die Schrift der Vorlage kann dies nicht darstellen:',
    direction: 'Der Text läuft in zwei Richtungen, und OpenSCAD würde einen Teil umkehren.',
    tooLarge: 'Es passt nicht auf den Drucker. Skalieren oder auf eine andere Seite legen.',
    offBed:
      'Schürze, Rand oder Stützen würden über das Bett hinausragen. Auf eine andere Seite legen oder von Hand slicen.',
    spreadOut:
      'So wie seine Objekte angeordnet sind, passen sie nicht auf den Drucker. Bitte von Hand slicen.',
    failed: 'Der Slicer konnte es nicht slicen.',
    badOutput: 'Das Ergebnis des Slicers lässt sich nicht drucken.',
    oldSlicer: 'Der Slicer ist zu alt. Mindestens auf diese Version aktualisieren:',
    noSettings: 'Die Datei des Profils hat keine lesbaren Einstellungen. Erneut aus dem Slicer exportieren.',
    twoNozzles: 'PrintRaft kann noch nicht für Drucker mit zwei oder mehr Düsen slicen.',
    otherPrinter:
      'Der Slicer hat für einen anderen Drucker, eine andere Düse oder Druckplatte geslict als das Profil:',
    otherFilament: 'Der Slicer hat für ein anderes Filament geslict als das Profil:',
    otherTemperature: 'Der Slicer hat eine andere Temperatur eingestellt als das Profil:',
    otherGcode: 'Der Slicer hat den Start-, End- oder sonstigen eigenen G-Code des Profils geändert:',
    addedEjection:
      'Der Auswurf des Profils wurde erst nach dem Slicen eingefügt und würde neuen Platten fehlen. In den End-G-Code des Slicers übernehmen, die neue Datei zur Bibliothek hinzufügen und zum Profil machen. Der erste fehlende Befehl:',
    otherSettings: 'Der Slicer hat eine Einstellung des Profils geändert:',
    olderProfile:
      'Das Profil stammt aus einer anderen Version des Slicers. Sein Teil erneut slicen und die neue Datei wählen, denn diese Version ändert eine Einstellung:',
    otherTools: 'Der Slicer hat andere Filamentplätze verwendet als das Profil:',
    otherObjects: 'Der Slicer hat ein Objekt verschoben, skaliert, hinzugefügt oder ausgelassen:',
    timeout: 'Das Slicen dauerte zu lange und wurde beendet.',
    outOfMemory: 'Das Slicen brauchte zu viel Speicher und wurde beendet.',
    unavailable: 'Es lässt sich gerade nicht slicen. PrintRaft versucht es weiter.',
    noFile: 'Das Modell fehlt in der Bibliothek. Die Datei erneut hinzufügen.',
    oldModel:
      'Das Modell ist die alte Version. Das korrigierte Modell oder eine Platte in dieser Größe auf die Seite des Teils ziehen.',
    cancelled: 'Das Slicen wurde abgebrochen.',
  },
  refusals: {
    notSlicedYet: '{{name}} ist noch nicht geslict. In eine Bestellung aufnehmen oder zuerst slicen.',
    uncheckedSlice: 'Diese Platte ist noch nicht freigegeben. Zuerst das Slicing von {{name}} prüfen.',
    oldVersion: 'Diese Datei ist eine frühere Version von {{name}} und kann zu keinem anderen Teil gehören.',
    sameVersion: '{{name}} hat dieses Modell bereits.',
    noModel: '{{name}} hat kein Modell.',
    twoModels:
      'Ein Teil hat nur ein Modell, und {{name}} brächte ein zweites mit. Eine neue Version auf der Seite des Teils ablegen.',
    notProfile:
      '{{name}} eignet sich nicht als Profil. Eine Datei aus PrusaSlicer 2 oder OrcaSlicer oder eine geslicte 3MF aus Bambu Studio wählen, mit einem Material in einer oder zwei Farben.',
    twoNozzles:
      '{{name}} eignet sich nicht als Profil, weil PrintRaft noch nicht für Drucker mit zwei Düsen slicen kann.',
    fileIsProfile: 'Die Datei {{name}} wird noch als Vorlage für neue Teile gebraucht.',
  },
};
