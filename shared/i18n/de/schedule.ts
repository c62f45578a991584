import type { Translation } from '../language.ts';
import type { schedule as english } from '../en/schedule.ts';

export const schedule: Translation<typeof english> = {
  dispatch: 'Automatischer Start',
  pause: 'Automatik pausieren',
  resume: 'Automatik fortsetzen',
  started: 'Auftrag automatisch gestartet. {{reason}}',
  otherColour: 'Er wird nicht in der Wunschfarbe gedruckt.',
  plate: {
    starts: 'Danach: {{file}}.',
    startsLater: 'Danach, aber noch nicht: {{file}}.',
    nothing:
      'Hier ist noch kein Auftrag geplant. Nach der Bestätigung startet der erste passende von selbst.',
    start: 'Geräumt, {{name}} starten',
    held: 'Bis jemand den Drucker geprüft hat, startet nichts.',
    resume: 'Geräumt, fortsetzen',
  },
  settings: {
    title: 'Automatik einstellen',
    summary: 'Öffnungs- und Ruhezeiten, versetzte Starts und der Halt nach Fehlschlägen.',
    description: 'Die Zeiten gelten in der Zeitzone {{timeZone}}. Ein Zeitraum darf über Mitternacht gehen.',
    staggerSeconds: 'Sekunden zwischen Starts',
    staggerSecondsHint: 'So heizen die Drucker nacheinander auf.',
    failureLimit: 'Grenze für Fehlschläge',
    failureLimitHint:
      'Hält einen Drucker nach so vielen Fehlschlägen in Folge an, einen Auftrag nach Fehlschlägen auf so vielen Druckern. 0 heißt nie.',
    staffedHours: 'Öffnungszeiten',
    staffedHoursHint: 'Wann jemand Platten räumen kann. Leer lassen, wenn immer jemand da ist.',
    quietHours: 'Ruhezeiten',
    quietHoursHint: 'Nichts startet automatisch. Laufende Drucke gehen weiter.',
    period: 'Zeitraum {{number}}',
    from: 'Von',
    to: 'Bis',
    add: 'Zeitraum hinzufügen',
    remove: 'Zeitraum entfernen',
    incomplete: 'Jeder Zeitraum braucht mindestens einen Tag und beide Uhrzeiten.',
  },
};
