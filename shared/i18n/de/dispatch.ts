import type { Translation } from '../language.ts';
import type { dispatch as english } from '../en/dispatch.ts';

export const dispatch: Translation<typeof english> = {
  decisions: {
    waited: 'Er hat über eine Woche gewartet.',
    priority: 'Er hat eine hohe Priorität.',
    due: 'Er ist bald fällig.',
    overnight: 'Er nutzt die unbesetzten Stunden am besten.',
    staffed: 'Er endet in der Arbeitszeit; längere Drucke folgen später.',
    colour: 'Er passt zur geladenen Farbe.',
    usesUpSpool: 'Er braucht eine fast leere Spule auf.',
    next: 'Er ist der nächste Auftrag für das geladene Filament.',
  },
  waits: {
    manual: 'Der automatische Start ist für diesen Drucker ausgeschaltet.',
    notConnected: 'Der automatische Start braucht eine Verbindung zum Drucker.',
    controlOff: 'Die Druckersteuerung ist ausgeschaltet.',
    paused: 'Der automatische Start ist pausiert.',
    busy: 'Wartet auf das Ende des laufenden Drucks.',
    maintenance: 'Der Drucker wird gewartet.',
    plate: 'Wartet, bis die Platte geräumt ist.',
    offline: 'Der Drucker ist offline.',
    switchedOff: 'Der Drucker ist ausgeschaltet.',
    inUse: 'Der Drucker wird gerade benutzt.',
    noStorage: 'Der Drucker braucht eine Speicherkarte oder einen USB-Stick.',
    notReady: 'Der Drucker ist nicht bereit.',
    noJob: 'Kein wartender Auftrag kann auf diesem Drucker automatisch starten.',
    needsSpool: 'Die wartenden Aufträge brauchen eine andere Spule.',
    unapproved: 'Wartet auf Freigabe.',
    held: 'Der Auftrag ist angehalten.',
    recordOnly: 'Aufträge aus /api/v1 starten nie automatisch.',
    noFile: 'Nur Aufträge mit einer Datei aus der Bibliothek starten automatisch.',
    noPrinter: 'Er passt zu keinem Drucker mit automatischem Start.',
    unknownModel: 'Seine Datei nennt kein passendes Druckermodell oder hat das falsche Format.',
    shortfall: 'Es ist nicht genug Filament auf Lager.',
    notLoaded: 'Kein passender Drucker hat genug von seinem Filament geladen.',
    noFreePrinter: 'Wartet, bis ein Drucker mit seinem Filament bereit ist.',
  },
  unconfirmed: {
    missing: 'Für den nächsten Start bitte bestätigen, dass die Platte frei ist.',
    unobserved:
      'Zum Drucker bestand etwa eine Minute oder länger kein Kontakt. Bitte die Platte erneut bestätigen.',
    controlOff: 'Die Druckersteuerung war ausgeschaltet. Bitte die Platte erneut bestätigen.',
  },
  failures_one: 'Nach einem Fehlschlag angehalten. Bitte den Drucker prüfen und dann fortsetzen.',
  failures_other:
    'Nach {{count}} Fehlschlägen in Folge angehalten. Bitte den Drucker prüfen und dann fortsetzen.',
  failedStarts_one: 'Angehalten, weil der Start fehlschlug. {{reason}}',
  failedStarts_other: 'Angehalten, weil der Start auf {{count}} Druckern fehlschlug. {{reason}}',
  quietHours: 'Ruhezeit bis {{time}}.',
  stagger: 'Ein anderer Drucker heizt bis etwa {{time}} auf.',
};
