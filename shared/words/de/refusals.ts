import type { Translation } from '../language.ts';
import type { refusals as english } from '../en/refusals.ts';

export const refusals: Translation<typeof english> = {
  duplicateId: 'Es gibt schon {{a}} mit der Kennung {{id}}.',
  notFound: 'Es gibt {{no}} {{id}}.',
  retired: '{{the}} {{id}} ist ausgemustert.',
  notRetired: '{{the}} {{id}} ist schon in Gebrauch.',
  duplicateProduct: 'Dieses Filament ist schon eingetragen, als {{id}}.',
  inUse: { jobs: '{{the}} {{id}} hat noch Aufträge.', spools: '{{the}} {{id}} hat noch Spulen.' },
  insufficientFilament:
    'Auf Spule {{spool}} sind nur {{available}} niemandem versprochen; {{required}} werden gebraucht.',
  insufficientStock:
    'Von {{product}} sind nur {{available}} niemandem versprochen; {{required}} werden gebraucht.',
  printerBusy: '{{printer}} druckt noch {{job}}.',
  notPrinting: '{{job}} wird gerade nicht gedruckt.',
  already: '{{job}} ist schon {{from}}.',
  invalidTransition: '{{job}} ist {{from}} und kann nicht {{to}} werden.',
  unchosen: 'Bitte angeben, {{which}} gemeint ist: {{job}} lässt es offen.',
  noPrintOfJob: '{{id}} ist kein laufender Druck von {{job}}.',
  notOfJob: '{{job}} verlangt {{another}} als {{id}}.',
  doesNotFit: '{{job}} passt nicht auf {{printer}}: {{reasons}}.',
  held: '{{job}} ist angehalten: erst weiterlaufen lassen.',
  over: '{{job}} ist vorbei: nur Dateiname, Notiz und Kunde lassen sich noch ändern.',
  running: 'Das lässt sich nicht ändern, solange {{job}} gedruckt wird.',
  tooFewCopies: 'Von {{job}} sind {{copies}} Stück gedruckt oder im Druck: weniger geht nicht.',
  tooManySpoolChanges:
    'In diesem Druck von {{job}} wurde die Spule {{changes}}-mal gewechselt: mehr lässt sich nicht eintragen. Die Spulen bitte danach wiegen.',
  noMaterial: 'Bitte angeben, für welche Spule oder welches Material der Auftrag ist.',
  slotTaken: 'In Platz {{slot}} von {{printer}} steckt {{spool}}: erst herausnehmen.',
  noSuchSlot_one: '{{printer}} hat einen Spulenplatz.',
  noSuchSlot_other: '{{printer}} hat {{count}} Spulenplätze.',
  printing: '{{the}} {{id}} druckt gerade.',
  plateClear: 'Die Platte von {{printer}} ist schon frei.',
  reelUnknown:
    'Wie viel die leere Rolle von {{spool}} wiegt, ist nicht eingetragen: an der Spule angeben (Bearbeiten) oder ohne Rolle wiegen.',
  underReel: 'Die leere Rolle von {{spool}} allein wiegt {{reel}}.',
  oneWeight: 'Das Gewicht von {{spool}} entweder mit oder ohne Rolle angeben.',
  oneId: 'Eine Kennung reicht nicht für {{spools}} Spulen: leer lassen.',
  notInQueue: '{{job}} steht nicht mehr in der Warteschlange.',
  notUndoable: 'Das lässt sich nicht zurücknehmen.',
  changedSince: '{{the}} {{id}} wurde seither wieder geändert.',
  inBatch: 'Nichts wurde getan, denn Nummer {{number}} geht nicht: {{why}}',
  tooNew:
    'Noch nicht alle Arbeitsplätze dieser Werkstatt kennen das: PrintRaft auf jedem von ihnen aktualisieren.',
  unreadable: 'Dieser Arbeitsplatz kann diese Änderung nicht lesen: PrintRaft hier aktualisieren.',
};
