import type { Translation } from '../language.ts';
import type { personalised as english } from '../en/personalised.ts';

export const personalised: Translation<typeof english> = {
  title: 'Personalisiert',
  addFile: 'Datei hinzufügen…',
  replaceFile: 'Datei ersetzen…',
  makeAgain: 'Neu erzeugen',
  editProduct: 'Produkt bearbeiten…',
  editOrder: 'Bestellung bearbeiten…',
  leaveOut: '{{option}} weglassen',
  drop: 'Diese Datei für {{name}} verwenden',
  dropOnLine: 'Die Datei auf der Position ablegen, zu der sie gehört',
  oneFile: 'Zu einer Position gehört eine Datei. Jede auf ihrer eigenen Position ablegen.',
  setUp: 'OpenSCAD einrichten',
  checkPicture: 'Bild prüfen',
  archived: 'Es ist mit seiner Bestellung archiviert und kommt zurück, wenn diese es wieder braucht.',
  archivedEmpty: 'Es ist mit seiner Bestellung archiviert und hat keine Datei.',
  states: {
    byHand:
      'Die Datei erstellen und hier hinzufügen oder mit der Bestellnummer im Namen aus dem Slicer senden.',
    rendering: 'OpenSCAD erzeugt das Modell.',
    noProgram: 'OpenSCAD auf einem Computer der Werkstatt installieren oder die Datei von Hand erstellen.',
  },
  faults: {
    changed: 'Das Produkt wurde geändert und passt nicht mehr zu dieser Position.',
    unbound: 'Im Produkt steht nicht, wohin {{option}} in der Vorlage gehört.',
    noParameter: 'Der Vorlage fehlt der Parameter für {{option}}.',
    empty: '{{option}} ist leer. Im Onlineshop nachsehen oder nachfragen.',
    withheld: 'Der Text für {{option}} liegt PrintRaft nicht vor. Im Onlineshop nachsehen.',
    control: '{{option}} enthält einen Zeilenumbruch oder Tabulator, der sich nicht drucken lässt.',
    tooLong: '{{option}} ist zu lang für die Vorlage.',
    notNumber: 'Die Vorlage braucht für {{option}} eine Zahl.',
    notSwitch: 'Die Vorlage braucht für {{option}} Ja oder Nein.',
    outOfRange: '{{option}} liegt außerhalb des Bereichs, den die Vorlage erlaubt.',
    notListed: '{{option}} gehört nicht zur Auswahl der Vorlage.',
  },
  problems: {
    timeout: 'Die Vorlage hat zu lange gerechnet und wurde abgebrochen.',
    outOfMemory: 'Die Vorlage hat zu viel Arbeitsspeicher gebraucht und wurde abgebrochen.',
    unavailable: 'Das Modell lässt sich gerade nicht erzeugen. PrintRaft versucht es weiter.',
  },
  template: {
    title: 'OpenSCAD-Vorlage',
    add: 'Vorlage hinzufügen…',
    replace: 'Vorlage ersetzen…',
    description:
      'Jede Bestellposition erhält daraus ihr eigenes Teil. Die Optionen eines Produkts füllen die Parameter.',
    parameters: 'Parameter: {{names}}',
    noParameters: 'Sie hat keine Parameter.',
    tooLong: 'Eine Vorlage darf höchstens {{max}} Zeichen haben.',
    parameter: 'Parameter der Vorlage',
    checkPictures: 'Jedes Bild vor dem Druck prüfen',
    noParameter: 'Keiner',
    argument: '{{parameter}} für {{value}}',
    computers: 'Jeder Computer, auf dem es installiert ist, erzeugt Teile aus Vorlagen.',
    unknown: 'Wird gesucht, sobald es eine Vorlage gibt',
  },
  oldFiles: {
    title: 'Dateien alter Bestellungen',
    before: 'Bestellt vor dem',
    description:
      'Ihre Anhänge und personalisierten Dateien werden endgültig gelöscht. Die Bestellungen und ihre Kosten bleiben, und ein Ersatz wartet auf eine neue Datei oder seine Vorlage.',
    open: 'Dateien löschen…',
    none: 'Keine abgeschlossene Bestellung vor diesem Tag hat eine eigene Datei.',
    frees_one: 'Das Löschen von 1 Datei gibt {{size}} frei.',
    frees_other: 'Das Löschen von {{count}} Dateien gibt {{size}} frei.',
    submit: 'Dateien löschen',
    activity: 'die Dateien alter Bestellungen gelöscht',
  },
  refusals: {
    notShared:
      '{{name}} entsteht für jede Bestellposition einzeln und lässt sich nicht teilen, lagern oder zusammenführen.',
    noTemplate: '{{name}} ist keine Vorlage.',
    notPersonalised: '{{name}} ist nicht personalisiert und wird aus den Dateien des Teils gedruckt.',
    severalPlates: '{{name}} hat mehrere Platten. Nur die Platte für diese Position exportieren.',
    orderedIn: '{{name}} wurde in {{material}} bestellt. Für dieses Material slicen.',
  },
};
