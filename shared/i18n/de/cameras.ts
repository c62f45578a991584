import type { Translation } from '../language.ts';
import type { cameras as english } from '../en/cameras.ts';

export const cameras: Translation<typeof english> = {
  picture: 'Kamerabild von {{printer}}',
  photo: 'Foto des Drucks auf {{printer}}',
  enlarge: 'Vergrößern: {{picture}}',
  loading: 'Kamera wird verbunden …',
  stale: 'Nicht aktuell',
  noneTitle: 'Keine Kameras',
  none: 'Die Adresse einer Kamera wird in der Verbindung ihres Druckers eingetragen.',
  liveViewOff: 'Für das Kamerabild „LAN Mode Liveview“ in den Einstellungen des Druckers einschalten.',
  unsupported:
    'PrintRaft kann diese Art eingebauter Kamera nicht anzeigen. Eine andere lässt sich in der Verbindung des Druckers eintragen.',
  problems: {
    unreachable: 'Die Kamera ist nicht erreichbar.',
    login: 'Die Kamera verlangt den richtigen Benutzernamen und das Passwort.',
    secretMissing: 'Die gespeicherte Adresse oder das Passwort der Kamera fehlt. Beides erneut eingeben.',
    notFound: 'Die Kamera hat unter dieser Adresse kein Bild und keinen Stream.',
    address: 'Diese Kameraadresse ist nicht erlaubt.',
    certificate: 'Das Zertifikat der Kamera ist nicht das des Druckers.',
    codec: 'Die Kamera sendet {{codec}}, das sich nicht anzeigen lässt. Auf gewöhnliches H.264 umstellen.',
    unreadable: 'Die Kamera sendet etwas, das kein Bild ist, oder ein Bild über 8 MB.',
    silent: 'Die Kamera sendet keine Bilder.',
  },
};
