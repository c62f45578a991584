import type { Translation } from '../language.ts';
import type { alarms as english } from '../en/alarms.ts';

export const alarms: Translation<typeof english> = {
  titles: { running: 'Möglicher Fehldruck', finished: 'Teile prüfen' },
  seenByDetector: 'Die Erkennung hat Anzeichen eines Fehldrucks gesehen.',
  stages: {
    printing: 'Der Druck läuft weiter.',
    pauseFailed: 'Der Druck ließ sich nicht pausieren und läuft weiter.',
    paused: 'Der Druck ist pausiert.',
    finished: 'Der Druck lief bis zum Ende, und seine Teile warten auf Ihre Antwort.',
  },
  stop: 'Stoppen, neu drucken…',
  onlyStop: 'Stoppen…',
  fine: 'Alles gut',
  fineResume: 'Alles gut, fortsetzen',
  goodClear: 'Teile gut, Platte frei',
  goodClearStart: 'Teile gut, Platte frei, {{name}} starten',
  failed: 'Fehldruck',
  badParts: 'Teils schlecht…',
  age: 'vor <since/>',
  unanswered: 'Möglicher Fehldruck: Prüfen Sie die Teile.',
  photo: 'Das Bild, das den Alarm auf {{printer}} ausgelöst hat',
  watched: 'Wird auf Fehldrucke überwacht',
  pauseOn: 'Bei Alarm pausieren',
  pauseOff: 'Bei Alarm nicht pausieren',
  lightOn: 'Licht einschalten',
  unwatched: {
    titles: {
      detector: 'Fehldruckerkennung gestört',
      dark: 'Zu dunkel zum Überwachen',
      frozen: 'Kamerabild eingefroren',
      noPicture: 'Kein Kamerabild',
    },
    printers: 'Nicht überwacht: {{names}}',
    fixes: {
      dark: 'Beleuchten Sie das Druckbett.',
      frozen: 'Starten Sie die Kamera oder ihr Streaming-Programm neu.',
      noPicture: 'Prüfen Sie die Kamera auf der Seite des Druckers.',
    },
  },
  pace: {
    usual_one: '{{count}} Druck wird alle {{seconds}} Sekunden geprüft.',
    usual_other: '{{count}} Drucke werden jeweils alle {{seconds}} Sekunden geprüft.',
    slow: 'Die üblichen {{seconds}} Sekunden werden nicht erreicht.',
    none: 'Zurzeit wird kein Druck geprüft.',
  },
};
