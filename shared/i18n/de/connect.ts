import type { Translation } from '../language.ts';
import type { connect as english } from '../en/connect.ts';

export const connect: Translation<typeof english> = {
  heading: 'Verbindung',
  title: 'Verbindung für {{printer}}',
  menuConnect: 'Verbinden',
  menuEdit: 'Verbindung bearbeiten',
  optional: 'Optional. Ein verbundener Drucker zeigt seinen Status und lässt sich von hier starten.',
  searching: 'Drucker werden im Netzwerk gesucht …',
  noneFound: 'Bisher keine neuen Drucker gefunden. Manche melden sich nicht von selbst.',
  found_one: '{{count}} neuer Drucker im Netzwerk gefunden:',
  found_other: '{{count}} neue Drucker im Netzwerk gefunden:',
  enterAddress: 'Adresse eingeben',
  back: 'Zurück zur Liste',
  search: 'Im Netzwerk suchen',
  kind: 'Verbindungsart',
  kinds: {
    moonraker: 'Klipper (Moonraker)',
    octoprint: 'OctoPrint',
    prusalink: 'PrusaLink',
    bambu: 'Bambu Lab',
  },
  address: 'Adresse',
  keys: {
    moonraker: 'API-Schlüssel',
    octoprint: 'API-Schlüssel',
    prusalink: 'Passwort',
    bambu: 'Zugangscode',
  },
  keyHelp: {
    moonraker:
      'Meist nicht nötig. Verlangt Moonraker einen Schlüssel, steht er in Fluidd unter Einstellungen > Authentifizierung.',
    octoprint: 'In OctoPrint unter Benutzereinstellungen > Application Keys erstellen.',
    prusalink: 'Der Drucker zeigt es unter Einstellungen > Netzwerk > PrusaLink.',
    bambu:
      'In den Netzwerkeinstellungen des Druckers „Nur LAN“ und den Entwicklermodus einschalten. Dort steht auch der Code.',
  },
  keyKept: 'Gespeichert. Zum Beibehalten leer lassen.',
  keyCleared: 'Erneut eingeben: Ein gespeicherter Schlüssel wird nie an eine neue Adresse gesendet.',
  advanced: 'Erweiterte Verbindungseinstellungen',
  serial: 'Seriennummer',
  automatic: 'Wird vom Drucker gelesen',
  cameraUrl: 'Kameraadresse',
  cameraHelp: 'Die Adresse eines JPEG-Einzelbilds oder MJPEG-Streams, mit http:// oder https://.',
  retrust: 'Der Drucker wurde ersetzt oder zurückgesetzt. Dem Gerät an dieser Adresse vertrauen.',
  test: 'Verbindung testen',
  works: 'Die Verbindung funktioniert.',
  worksWith: 'Die Verbindung funktioniert: {{description}}',
  notSaved: 'Der Drucker wurde hinzugefügt, seine Verbindung aber nicht gespeichert. {{reason}}',
  disconnect: 'Trennen',
  disconnectTitle: '{{printer}} trennen?',
  disconnectHelp:
    'Der gespeicherte Schlüssel wird gelöscht, und Drucke werden wieder von Hand erfasst. Ein laufender Druck läuft weiter.',
  camera: {
    picture: 'Kamerabild von {{printer}}',
    loading: 'Kamera wird verbunden …',
    none: 'Die Kamera sendet keine Bilder.',
    stale: 'Nicht aktuell',
  },
};
