import type { Translation } from '../language.ts';
import type { refusals as english } from '../en/refusals.ts';

export const refusals: Translation<typeof english> = {
  duplicateId: 'Es gibt schon {{a}} mit der Kennung {{id}}.',
  notYours: 'Unter den eigenen Einträgen gibt es {{no}} {{id}}.',
  notFound: 'Es gibt {{no}} {{id}}.',
  retired: '{{the}} {{id}} ist ausgemustert.',
  notRetired: '{{the}} {{id}} ist nicht ausgemustert.',
  duplicateProduct: 'Dieses Filament ist schon eingetragen, als {{id}}.',
  inUse: { jobs: '{{the}} {{id}} hat noch Aufträge.', spools: '{{the}} {{id}} hat noch Spulen.' },
  insufficientFilament:
    'Auf Spule {{spool}} sind nur {{available}} verfügbar; {{required}} werden gebraucht.',
  printerBusy: '{{printer}} druckt noch {{job}}.',
  notPrinting: '{{job}} wird gerade nicht gedruckt.',
  already: '{{job}} ist schon {{from}}.',
  invalidTransition: '{{job}} ist {{from}} und kann nicht {{to}} werden.',
  choiceRequired: 'Bitte angeben, {{which}} gemeint ist: {{job}} lässt es offen.',
  noPrintOfJob: '{{print}} ist kein laufender Druck von {{job}}.',
  notOfJob: '{{job}} verlangt {{another}} als {{id}}.',
  doesNotFit: '{{job}} passt nicht auf {{printer}}: {{reasons}}.',
  unapproved: '{{job}} wartet auf Freigabe: erst freigeben.',
  notPending: '{{job}} wartet nicht auf Freigabe.',
  closedToV1:
    '{{job}} hat eine Bibliotheksdatei oder wartet auf Freigabe und lässt sich nicht über /api/v1 ändern.',
  recordOnly:
    'Ein Auftrag aus /api/v1 wird nur erfasst und kann keine Bibliotheksdatei haben: einen neuen anlegen.',
  held: '{{job}} ist angehalten: erst fortsetzen.',
  jobEnded: '{{job}} ist beendet: nur Dateiname, Notiz und Kunde lassen sich noch ändern.',
  running: 'Das lässt sich nicht ändern, solange {{job}} gedruckt wird.',
  noFile: 'Bitte eine Datei für den Auftrag angeben.',
  noSuchPlate: '{{file}} enthält diese Platte nicht. Geslicte Platten: {{plates}}.',
  fileIncomplete: {
    material: '{{file}} nennt kein Material: bitte im Auftrag angeben.',
    weightMg: '{{file}} nennt kein Filamentgewicht: bitte im Auftrag angeben.',
    both: '{{file}} nennt weder Material noch Filamentgewicht: bitte beides im Auftrag angeben.',
  },
  fileDeleted: '{{job}} bräuchte eine gelöschte Datei: die Datei erst wieder hinzufügen.',

  partsConflict:
    'Die Zahl der Drucke ({{copies}}) ergibt sich aus den benötigten Teilen: bitte diese ändern.',
  tooManyPlates:
    'Das wären {{copies}} Platten, ein Auftrag kann aber nur {{max}} haben: bitte auf mehrere Aufträge verteilen.',
  archived: '{{job}} ist archiviert. Teile lassen sich nur ohne Angabe eines Drucks aussortieren.',
  noGoodParts: 'Von {{job}} gibt es keine fertigen Teile zum Aussortieren.',
  tooManyRejects_one: 'Hier lässt sich nur ein Teil von {{job}} aussortieren.',
  tooManyRejects_other: 'Hier lassen sich nur {{count}} Teile von {{job}} aussortieren.',
  notEnded: 'Druck {{print}} läuft noch. Er lässt sich erst nach dem Ende korrigieren.',
  notOutside: 'Druck {{print}} wurde in PrintRaft gestartet. Sein Auftrag lässt sich nicht ändern.',
  notNextLoad:
    'Spule {{spool}} ist nicht die nächste, die nach Druck {{print}} an ihrem Platz eingelegt wurde.',
  noSuchFigure: 'Druck {{print}} hat dieses Filament nicht verbraucht. Zum Hinzufügen das Gewicht eingeben.',
  printArchived: 'Druck {{print}} ist archiviert. Sein Auftrag lässt sich nicht mehr ändern.',
  noCopyLeft:
    'Für {{job}} ist kein Exemplar mehr offen. Bitte die Anzahl erhöhen oder einen anderen Auftrag wählen.',
  tooFewCopies: 'Von {{job}} sind {{copies}} Stück gedruckt oder im Druck: weniger geht nicht.',
  tooManySpoolChanges:
    'In diesem Druck von {{job}} wurde die Spule {{changes}}-mal gewechselt: mehr lässt sich nicht eintragen. Die Spulen bitte danach wiegen.',
  changesMaterial:
    'Dieser Druck ist aus {{wants}}, die Spule aber aus {{has}}. Bitte eine andere Spule wählen oder sie trotzdem verwenden.',
  noMaterial: 'Bitte angeben, für welche Spule oder welches Material der Auftrag ist.',
  materialFixed: 'Dieses Filament ist {{material}}. Für ein anderes Material ein neues Filament anlegen.',
  noWeight: 'Das Filamentgewicht für den Auftrag fehlt.',
  materialsConflict:
    'Das Feld „{{field}}“ passt nicht zur Materialliste. Bitte stattdessen die Liste ändern.',
  noSuchTool: '{{job}} hat kein Material für Werkzeug {{tool}}.',
  slotTaken: 'In Platz {{slot}} von {{printer}} steckt {{spool}}: erst herausnehmen.',
  trayUndescribed: '{{printer}} meldet für diesen Platz kein Material und keine Farbe.',
  noSuchSlot_one: '{{printer}} hat einen Spulenplatz.',
  noSuchSlot_other: '{{printer}} hat {{count}} Spulenplätze.',
  noStack: '{{printer}} hat keinen Plattenwechsler.',
  stackTooSmall_one: '{{printer}} fasst eine Ersatzplatte.',
  stackTooSmall_other: '{{printer}} fasst {{count}} Ersatzplatten.',
  printing: '{{the}} {{id}} druckt gerade.',
  alreadyDone: 'Das hat schon jemand erledigt.',
  printFinished: 'Der Druck ist inzwischen beendet.',
  plateUsedAgain: '{{printer}} hat inzwischen etwas anderes gedruckt. Bitte die Platte erneut prüfen.',
  printNotNamed:
    '{{printer}} startet Aufträge automatisch. Zum Bestätigen der Platte bitte connection.lastPrint als „after“ senden.',
  onTrial:
    'Die Verbindung zu {{printer}} ist experimentell. Zuerst einen Druck in PrintRaft von Hand starten. Gelingt er, ist der automatische Start verfügbar.',
  plateClear: 'Die Platte von {{printer}} ist schon frei.',
  badAddress:
    'Eine Adresse wie 192.168.1.20 oder drucker.local angeben, ohne Benutzername, Passwort oder Schlüssel.',
  badCameraAddress: 'Die ganze Adresse der Kamera angeben, etwa rtsp://192.168.1.60/stream1.',
  notSamePrinter: '{{printer}} wurde unter dieser Adresse nicht erkannt. Bitte Adresse und Schlüssel prüfen.',
  plugInUse: 'Dieses Relais schaltet bereits {{printer}}. Jeder Drucker braucht ein eigenes.',
  plugNeedsConnection: 'Verbinden Sie zuerst {{printer}}, bevor Sie eine Steckdose hinzufügen.',
  plugSwitching: '{{printer}} wird gerade ausgeschaltet. Versuchen Sie es in zwei Minuten erneut.',
  duplicatePrinter:
    'Dieser Drucker ist schon als {{printer}} verbunden. Haben sich die Adressen geändert, erst dort die Verbindung trennen.',
  staleReport: 'Diese Meldung des Druckers ist veraltet.',
  superseded:
    'Die Werkstatt wurde auf einem anderen Computer wiederhergestellt. Den Druck dort starten oder einen Admin fragen.',
  controlOff: 'Die Druckersteuerung ist ausgeschaltet. Ein Admin kann sie einschalten.',
  printerReports:
    '{{printer}} meldet das Ende dieses Drucks selbst. Zum vorzeitigen Beenden den Druck stoppen.',
  manualPrint: 'Dieser Druck von {{job}} wird von Hand erfasst: als fertig oder fehlgeschlagen markieren.',
  connectedToV1: '{{printer}} ist verbunden, daher kann /api/v1 dort keine Drucke starten oder beenden.',
  inConnectedPrinter: '{{spool}} ist im verbundenen Drucker {{printer}}: zuerst in PrintRaft entladen.',
  wouldStart: 'Dadurch würde {{job}} auf {{printer}} starten: die Änderung in PrintRaft vornehmen.',
  printerToken: 'Das Token eines Druckers kann nur Verbrauch melden sowie Lagerorte und Zusatzfelder setzen.',
  undoClearsPlate:
    'Rückgängig kann die Platte von {{printer}} nicht freigeben: am Drucker nachsehen und selbst bestätigen.',
  reelUnknown:
    'Das Leergewicht von {{spool}} fehlt. An der Spule eintragen (Bearbeiten) oder nur das Filamentgewicht angeben.',
  belowEmptyWeight: '{{spool}} wiegt leer {{reel}}. Das Bruttogewicht kann nicht niedriger sein.',
  oneWeight: 'Für {{spool}} entweder das Brutto- oder das Restgewicht angeben.',
  oneId: 'Eine Kennung reicht nicht für {{spools}} Spulen: leer lassen.',
  notInQueue: '{{job}} steht nicht mehr in der Warteschlange.',
  fileInUse:
    'Die Datei {{name}} wird noch von {{job}} gebraucht: den Auftrag erst abschließen oder abbrechen.',
  fileNeeded: {
    order: 'Die Datei {{name}} wird noch für eine Bestellung von {{user}} gebraucht.',
    product: 'Die Datei {{name}} wird noch für das Produkt {{user}} gebraucht.',
  },
  notQuote: '{{order}} ist kein Angebot mehr.',
  quoteExpired: 'Das Angebot {{order}} ist abgelaufen und muss zuerst verlängert werden.',
  orderState: {
    quote: '{{order}} ist ein Angebot und noch nicht angenommen.',
    open: 'Der Bestellung {{order}} fehlen noch Teile.',
    ready: 'Die Bestellung {{order}} ist bereit.',
    delivered: 'Die Bestellung {{order}} wurde bereits ausgeliefert.',
    cancelled: 'Die Bestellung {{order}} wurde storniert.',
  },
  noSuchOption: 'Das Produkt hat keine Option und keinen Wert „{{name}}“.',
  optionParts: 'Die Option „{{name}}“ nennt ein Teil, das nicht zum Produkt gehört.',
  tooManyOptions:
    '{{name}} kann höchstens 20 Teile, 20 Optionen mit je 100 Werten und 1.000 Varianten haben, zusammen 500 KB.',
  textCount:
    'Der Text nennt {{entries}}, die Menge ist aber {{quantity}}. Den Text so ändern, dass er für jedes Stück einen Eintrag hat.',
  noSuchLine: 'Die Bestellung hat keine Position {{line}}. Vielleicht wurde sie inzwischen geändert.',
  duplicateExternalId: 'Die Bestellung {{id}} hat bereits diese externe ID.',
  duplicateSku: 'Die SKU {{sku}} gehört bereits zu {{name}}.',
  duplicateVariant: 'Die Variante {{name}} ist zweimal angegeben.',
  otherPart:
    'Hier passt nur eine Platte von {{name}}. Diese Platte zu {{name}} hinzufügen oder als eigenen Auftrag einreihen.',
  otherMaterial:
    'Eine Revision muss aus demselben Material sein. Stattdessen als weitere Platte zu {{name}} hinzufügen.',
  partShared:
    '{{name}} ist im Bestand oder wird von einem Produkt oder jemand anderem verwendet. Nur ein Bediener kann das Teil ändern.',
  tooManyColours:
    'Das sind zu viele Farben für {{name}}. Für jedes sichtbare Filament eine angeben: höchstens {{filaments}}. Ein zweifarbiges Filament bitte zuerst anlegen.',
  plateQuantity:
    'Diese Platte ergibt {{quantity}} Stück von {{name}}. Falls das nicht stimmt, auf der Seite des Teils korrigieren.',
  ownedFilament:
    '{{job}} druckt für eine Bestellung oder fürs Lager. Für ein anderes Material oder eine andere Farbe die Bestellung oder das Produkt ändern.',
  notForOrder: '{{print}} wurde nicht für eine Bestellung gedruckt.',
  noSuchItem: 'Die Bestellung hat kein Teil Nr. {{item}}.',
  noSuchShipment: '{{order}} hat keine solche Sendung.',
  nothingToShip: 'Für {{order}} ist nichts versandfertig.',
  tooManyToShip: 'Es lassen sich nicht {{asked}} × {{name}} versenden. Versandfertig: {{most}}.',
  miscounted:
    'Die Teile, Sendungen und Rückgaben der Bestellung {{order}} passen nicht zu ihren Positionen oder ihrem Status.',
  tooManyToReturn: 'Es lassen sich nicht {{asked}} × {{name}} zurücknehmen. Beim Kunden: {{most}}.',
  tooManyToCancel: 'Es lassen sich nicht {{asked}} × {{name}} stornieren. Noch zu versenden: {{most}}.',
  refundTooHigh: 'Es lassen sich nicht {{asked}} erstatten. Vom bezahlten Betrag sind noch {{most}} übrig.',
  lineRefundTooHigh: 'Für {{name}} lassen sich nicht {{asked}} erstatten, sondern höchstens noch {{most}}.',
  attachmentGone: 'Der Anhang {{name}} ist nicht gespeichert. Bitte entfernen und erneut hinzufügen.',
  discountTooHigh:
    'Ein Rabatt von {{asked}} übersteigt den Preis der Bestellung, der ohne Versand {{most}} beträgt.',
  lineDiscountTooHigh: 'Ein Rabatt von {{asked}} übersteigt den Preis von {{name}}, der {{most}} beträgt.',
  belowRefunded: 'Die Bestellung käme auf {{price}}, aber {{refunded}} wurden schon erstattet.',
  emptyRefund: 'Einen Betrag angeben, oder eine Position und die zu stornierende Menge.',
  notForStock: '{{name}} kann nicht ins Lager: Es ist personalisiert oder eine alte Version.',
  lineShipped: '{{name}} wurde versendet. Der Preis lässt sich ändern, der Rest per Erstattung stornieren.',
  partsShipped: 'Diese Teile wurden versendet: stattdessen bei {{order}} eine Rücksendung erfassen.',
  notLatestShipment: 'Nur die letzte Sendung oder Rücksendung von {{order}} lässt sich rückgängig machen.',
  partFileDeleted: '{{name}} hat keine Platte in der Bibliothek: erst eine geslicte Datei hinzufügen.',
  notHeld_one: 'Die Bestellung hat nur eines dieser Teile.',
  notHeld_other: 'Die Bestellung hat nur {{count}} dieser Teile.',
  covered: '{{job}} hat nichts zu drucken. Die Teile sind auf {{printer}}.',
  ownedJob:
    '{{job}} druckt für eine Bestellung oder den Bestand. Für mehr oder weniger Teile dort die Menge ändern.',
  ownedHandOver:
    '{{job}} druckt für eine Bestellung oder den Bestand. Die Teile gehen mit dem Versand einer Bestellung hinaus.',
  notFinished: '{{job}} ist nicht fertig und kann nicht übergeben werden.',
  lastCopies: 'Zu wenige andere Computer haben eine Kopie von {{name}}.',
  forbidden: 'Dieser Rolle fehlt die Berechtigung „{{action}}“ ({{permission}}).',
  duplicateName: 'Es gibt bereits eine Person namens {{name}}.',
  firstAdmin: 'Die erste Person mit Passwort oder PIN muss Admin sein.',
  lastAdmin: 'Nur {{name}} ist Admin: erst eine andere Person zum Admin machen.',
  noCredential: '{{name}} braucht zum Anmelden ein Passwort oder eine PIN.',
  shopKeyMissing:
    'Kein erreichbarer Computer hat den Schlüssel zu den gespeicherten Secrets. Einen starten, der ihn hat, oder den Schlüsselbund entsperren und PrintRaft neu starten. Ist der Schlüssel verloren, alle Secrets löschen und neu eingeben.',
  notUndoable: 'Das lässt sich nicht rückgängig machen.',
  changedSince: '{{the}} {{id}} wurde seither wieder geändert.',
  inBatch: 'Nichts wurde geändert, weil Eintrag {{number}} fehlschlug: {{reason}}',
};
