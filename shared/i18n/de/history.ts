import type { Translation } from '../language.ts';
import type { history as english } from '../en/history.ts';

export const history: Translation<typeof english> = {
  search: 'Drucke suchen',
  show: 'Anzeigen',
  filters: { all: 'Alle', unchecked: 'Zu prüfen', estimated: 'Geschätzt', noJob: 'Ohne Auftrag' },
  summary_one: '1 Druck ist zu prüfen',
  summary_other: '{{count}} Drucke sind zu prüfen',
  export: 'CSV exportieren',
  noMatch: 'Kein Druck passt.',
  noneLoaded: 'Keiner unter den bisher geladenen Drucken.',
  unnamed: 'Unbenannter Druck',
  noSpool: 'Keine Spule',
  unknownAmount: 'Menge unbekannt',
  unknownTime: 'Dauer unbekannt',
  sources: {
    entered: 'eingegeben',
    weighed: 'gewogen',
    measured: 'gemessen',
    computed: 'berechnet',
    estimated: 'geschätzt',
    unknown: 'vermutet',
  },
  questions: {
    amount: 'Die Filamentmenge ist unsicher.',
    spool: 'Die Spule ist nicht bekannt.',
    reportedSpool: 'Der Drucker hat eine Spule gemeldet, die PrintRaft nicht erwartet hat.',
    outcome: 'Der Drucker hat das Ergebnis nicht gemeldet.',
  },
  import: {
    menu: 'Frühere Drucke importieren',
    title: 'Frühere Drucke von {{printer}} importieren',
    description:
      'Übernimmt bis zu 1.000 Drucke aus der Zeit, bevor der Drucker verbunden wurde. Keine Spule ändert sich.',
    submit: 'Importieren',
    periods: { month: 'Letzte 30 Tage', year: 'Letzte 12 Monate', all: 'Alle' },
  },
  spool: {
    title: 'Spule {{id}}',
    back: 'Alle Filamente',
    left: '{{product}}, noch {{weight}}',
    missing: 'Bitte die Kennung der Spule in der Adresse prüfen.',
  },
};
