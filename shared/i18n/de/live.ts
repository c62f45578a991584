import type { Translation } from '../language.ts';
import type { live as english } from '../en/live.ts';

export const live: Translation<typeof english> = {
  states: {
    offline: 'Offline',
    idle: 'Frei',
    busy: 'Beschäftigt',
    printing: 'Im Druck',
    paused: 'Pausiert',
    error: 'Fehler',
  },
  problems: {
    unreachable: 'Der Drucker ist nicht erreichbar. Bitte Strom, Netzwerk und Adresse prüfen.',
    timeout: 'Der Drucker hat nicht rechtzeitig geantwortet.',
    wrongKey: 'Der Drucker hat den API-Schlüssel, das Passwort oder den Zugangscode abgelehnt.',
    keyMissing:
      'API-Schlüssel, Passwort oder Zugangscode fehlt. Bitte in den Verbindungseinstellungen eingeben.',
    developerMode:
      'Der Entwicklermodus scheint aus zu sein. Zum Starten und Steuern bitte am Drucker einschalten.',
    identityChanged: 'Unter dieser Adresse antwortet ein anderer Drucker.',
    certificateChanged: 'Das Zertifikat des Druckers hat sich geändert. Es könnte ein anderes Gerät sein.',
    redirected: 'Diese Adresse leitet weiter. Bitte die direkte Adresse des Druckers verwenden.',
    badResponse: 'Die Antwort des Druckers ist nicht lesbar. Bitte Adresse und Verbindungsart prüfen.',
    loopbackOnly:
      'Solange die Anmeldung abgeschaltet ist, lassen sich nur Drucker auf diesem Computer verbinden.',
    notReady: 'Der Drucker ist nicht bereit.',
    busy: 'Der Drucker ist anderweitig beschäftigt.',
    storageFull: 'Der Speicher des Druckers ist voll oder fehlt.',
    unsupportedFile: 'Der Drucker kann diesen Dateityp nicht drucken.',
    fileMissing: 'Die Druckdatei wurde nicht gefunden.',
    trayMissing: 'Ein benötigtes Filament liegt in keinem Fach.',
    refused: 'Der Drucker hat den Befehl abgelehnt.',
  },
  faults: {
    runout: 'Das Filament ist aufgebraucht.',
    filament: 'Das Filament wird nicht richtig gefördert.',
    temperature: 'Der Drucker meldet ein Temperaturproblem.',
    firmware: 'Die Firmware des Druckers meldet einen Fehler.',
    attention: 'Der Drucker braucht Hilfe. Bitte auf sein Display schauen.',
    other: 'Der Drucker meldet einen Fehler.',
  },
  withDetail: '{{message}} ({{detail}})',
};
