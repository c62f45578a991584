import type { detector as english } from '../en/detector.ts';
import type { Translation } from '../language.ts';

export const detector: Translation<typeof english> = {
  title: 'Fehldruckerkennung',
  name: 'PrintGuard',
  description: 'Ein eigener PrintGuard-Server sucht in den Kamerabildern nach Fehldrucken.',
  add: 'PrintGuard verbinden',
  edit: 'PrintGuard-Server ändern',
  connect: 'Testen und verbinden',
  test: 'Testen',
  camera: 'Kamera für den Test',
  anyCamera: 'Beliebige Kamera',
  url: 'Adresse',
  urlHint: 'Bilder laufender Drucke gehen an diese Adresse und an keine andere.',
  token: 'Token',
  tokenHint:
    'In PrintGuard unter Settings > API and MCP eines mit dem Scope „read“ erstellen. Hat es keines, das Feld leer lassen.',
  tokenAgain: 'Erneut eingeben, da das gespeicherte Token gelöscht wird.',
  remove: {
    submit: 'Trennen',
    title: 'PrintGuard trennen?',
    description: 'Drucke werden nicht mehr geprüft, und das Token wird gelöscht.',
  },
  tested: {
    fine: '{{name}} erhält {{score}} von 100 und sieht gut aus. Ab {{threshold}} gilt ein Bild als verdächtig.',
    suspicious:
      '{{name}} erhält {{score}} von 100 und sieht nach einem Fehldruck aus. Ab {{threshold}} gilt ein Bild als verdächtig.',
    noPicture: 'PrintGuard antwortet, aber {{name}} liefert kein Bild. {{reason}}',
    noCamera: 'PrintGuard antwortet, aber es gibt keine Kamera für ein Bild.',
  },
  report: {
    seenBy: 'Alarme von',
    sources: { detector: 'PrintGuard', printer: 'Kameras der Drucker' },
    verdicts: { right: 'Richtig', wrong: 'Falsch', unanswered: 'Offen' },
    missed: 'Überwachte Drucke, die ohne Alarm fehlgeschlagen sind: {{missed}} von {{watched}}',
  },
  problems: {
    notConnected: 'Es ist kein PrintGuard-Server verbunden.',
    unreachable: 'PrintGuard ist nicht erreichbar. Prüfen, ob es läuft und ob Adresse und Port stimmen.',
    timeout: 'PrintGuard hat nicht rechtzeitig geantwortet.',
    busy: 'Bei PrintGuard warten zu viele Bilder.',
    certificate: 'Das Zertifikat von PrintGuard ist nicht vertrauenswürdig.',
    unauthorized:
      'PrintGuard braucht ein gültiges Token. Dort eines erstellen und in den Einstellungen eingeben.',
    unknownHost:
      'PrintGuard antwortet nicht auf diesen Namen. Die IP-Adresse verwenden oder den Namen dort in PRINTGUARD_ORIGINS eintragen.',
    redirected:
      'Die Adresse leitet auf eine andere um, an die kein Bild gesendet wird. Die endgültige Adresse eingeben.',
    badPicture: 'PrintGuard kann das Bild der Kamera nicht lesen. Es nimmt nur JPEG und PNG an.',
    badResponse: 'Die Antwort ist keine Bewertung von PrintGuard. Adresse und Port prüfen.',
    secretMissing:
      'Das Token für PrintGuard ist nicht mehr gespeichert. In den Einstellungen erneut eingeben.',
    keyMissing: 'Kein erreichbarer Computer hat den Schlüssel zum Token für PrintGuard.',
    loopbackOnly: 'Mit --no-auth muss PrintGuard auf diesem Computer laufen.',
  },
};
