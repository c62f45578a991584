import type { Translation } from '../language.ts';
import type { ejection as english } from '../en/ejection.ts';

export const ejection: Translation<typeof english> = {
  title: 'Automatisches Räumen',
  failed: 'Auswurf misslungen',
  settings: {
    title: 'Automatisches Räumen von {{printer}}',
    description: 'Kein Drucker erkennt, ob ein Teil abgefallen ist. Beobachten Sie die ersten Drucke.',
    selfClearing: 'Dieser Drucker räumt seine Platte selbst',
    maxEjectHeightMm: 'Max. Höhe (mm)',
    maxCycles: 'Drucke in Folge',
    stackSize: 'Stapelgröße',
    noLimit: 'Unbegrenzt',
    noChanger: 'Kein Wechsler',
    ejectSnippet: 'G-Code zum Auswerfen',
    snippetHint:
      'Läuft nach jedem Druck, solange der Drucker seine Position kennt, außer die Datei wirft selbst aus. {max_layer_z} ist die Höhe des Teils; Rechnen und {if} gehen wie im Slicer.',
    pusherWidthMm: 'Breite von Druckkopf oder Schieber (mm)',
    pusherHint:
      'PrintRaft verfolgt diese Bewegungen. Würden sie ein Teil verfehlen, wartet die Platte auf Sie.',
    clears: 'Was geräumt wird',
    clearsHint:
      'Ein Makro oder einen Plattenwechsler kann PrintRaft nicht verfolgen. Teile außerhalb warten auf Sie.',
    clearsFromXMm: 'Von X (mm)',
    clearsToXMm: 'Bis X (mm)',
    clearsFromYMm: 'Von Y (mm)',
    clearsToYMm: 'Bis Y (mm)',
    edge: 'Rand des Betts',
    adminOnly: 'Das kann nur ein Admin ändern.',
  },
  clears: { unknown: 'Noch unbekannt', plate: 'Ganze Platte', area: 'Nur ein Bereich' },
  reach: {
    title: 'Was räumt der Auswurf?',
    area: 'Nur ein Bereich…',
    detail: 'PrintRaft kann seine Bewegungen nicht verfolgen und fragt deshalb einmal.',
  },
  shortPush: {
    title: 'Auswurf endet vor dem Rand',
    detail:
      'Ein Teil könnte liegen bleiben, deshalb wartet jede Platte. Lassen Sie jeden Schub am Rand enden, etwa bei Y0.',
    action: 'G-Code bearbeiten',
  },
  overrun: {
    titles: { ejection: 'Auswurf dauert zu lange', cancellation: 'Abbruch ohne Wirkung' },
    causes: {
      ejection:
        'Die Teile sind fertig. Womöglich wartet das Bett auf eine Temperatur unter der des Raums: Kühlen Sie es oder erhöhen Sie den Wert für den nächsten Druck.',
      cancellation: 'Der Drucker wartet womöglich auf eine Temperatur und nimmt bis dahin keinen Befehl an.',
    },
    fixes: {
      cancel: 'Um gleich weiterzumachen, stoppen Sie den Auswurf und räumen Sie die Platte.',
      emergencyStop: 'Sofort beendet nur der Not-Halt das Warten.',
      openPrinter: 'Stoppen Sie ihn am Drucker oder schalten Sie ihn aus.',
    },
    stop: 'Auswurf stoppen',
  },
  refill: {
    action: 'Auffüllen',
    title: '{{printer}} auffüllen',
    plates: 'Ersatzplatten im Stapel',
    hint: 'Ohne die Platte auf dem Drucker.',
    restart: 'Neu zählen',
  },
  status: {
    cycles: 'Drucke in Folge',
    plates: 'Ersatzplatten',
    of: '{{part}} von {{whole}}',
    print: 'Dieser Druck',
    last: 'Letzter Druck',
    clears: 'Räumt die Platte',
    cleared: 'Hat die Platte geräumt',
    stays: 'Von Hand räumen: {{reason}}',
  },
  obstacles: {
    off: 'Automatisches Räumen war aus',
    notMarked: 'Datei nicht als auswerfend markiert',
    format: 'Dateiformat erlaubt keinen zusätzlichen G-Code',
    badPlaceholder:
      'Der G-Code zum Auswerfen enthält einen unlesbaren Platzhalter. Korrigieren Sie ihn oder schreiben Sie eine Zahl',
    noNumber:
      'Ein Platzhalter im G-Code zum Auswerfen ergibt keine Zahl. Korrigieren Sie ihn oder tragen Sie die Maße des Druckers ein',
    noCommand: 'Der G-Code zum Auswerfen hat für dieses Teil keinen Befehl. Ergänzen Sie einen {else}-Zweig',
    belowBed:
      'Der G-Code zum Auswerfen würde das Bett berühren. Setzen Sie eine Mindesthöhe, etwa {max(max_layer_z - 4, 1)}',
    homesOverPart:
      'Der G-Code zum Auswerfen referenziert Z oder tastet, wo das Teil noch stehen kann. Entfernen Sie das oder verwenden Sie G28 X Y',
    fakesPosition:
      'Der G-Code zum Auswerfen überschreibt die Position des Druckers. Entfernen Sie das: Der Drucker kennt sie noch',
    motorsOff:
      'Der G-Code zum Auswerfen schaltet die Motoren vor der letzten Bewegung ab. Überlassen Sie das dem End-G-Code',
    heightUnknown: 'Höhe des Teils unbekannt',
    tooTall: 'Zu hoch zum Auswerfen',
    reachUnknown: 'Niemand hat angegeben, was der Auswurf räumt',
    placeUnknown: 'Die Datei zeigt nicht, wo ihre Teile stehen, und der Auswurf könnte eines verfehlen',
    outOfReach: 'Der Auswurf würde ein Teil verfehlen',
    stackEmpty: 'Keine Ersatzplatte',
    cycleLimit: 'Höchstzahl der Drucke in Folge erreicht',
    skipped: 'Ein Objekt wurde übersprungen',
    interrupted: 'Der Druck wurde gestört',
    unobserved: 'Das Ende wurde nicht beobachtet',
    stopped: 'Nach der letzten Schicht gestoppt',
    complaint: 'Das Auswerfen lief nicht fehlerfrei',
    alarm: 'Der Druck hat einen Alarm ausgelöst',
  },
  stack: {
    empty: 'Keine Ersatzplatten',
    low: 'Wenige Ersatzplatten',
    left_one: 'Noch 1',
    left_other: 'Noch {{count}}',
  },
  file: { mark: 'Diese Datei wirft ihr Teil aus', label: 'Auswurf', marked: 'Wirft ihr Teil aus' },
  emptyArea: 'Entlang {{axis}} muss der Bereich hinter seinem Anfang enden.',
  lines_one: '1 Zeile',
  lines_other: '{{count}} Zeilen',
  refused: '{{reason}}. Die Ursache ist „{{text}}“.',
  unknownCommands:
    'Dieser Drucker kennt {{commands}} nicht, das Teil bleibt also womöglich auf der Platte. Prüfen Sie die Schreibweise oder legen Sie das Makro an.',
  ignoredWaits:
    'Dieser Drucker wartet bei {{waits}} nicht, das Teil würde also heiß geschoben. Verwenden Sie TEMPERATURE_WAIT oder G4 P mit Millisekunden.',
  notClear: 'Die Platte muss geräumt werden: {{reason}}',
};
