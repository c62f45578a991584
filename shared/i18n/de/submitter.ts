import type { Translation } from '../language.ts';
import type { submitter as english } from '../en/submitter.ts';

export const submitter: Translation<typeof english> = {
  send: 'Druck einreichen',
  hint: 'Ein Modell oder eine geslicte Datei wählen oder hier ablegen.',
  unavailable:
    'Die Werkstatt nimmt gerade keine Drucke an, und diese Liste ist vielleicht veraltet. Bitte später noch einmal versuchen.',
  jobs: 'Meine Drucke',
  none: 'Eingereichte Drucke erscheinen hier, mit der Zeit, zu der sie fertig sind.',
  stages: {
    toSlice: 'Wartet auf das Slicen',
    pending: 'Wartet auf Freigabe',
    held: 'Zurückgestellt',
    queued: 'In der Warteschlange',
    printing: 'Wird gedruckt',
    onPrinter: 'Gedruckt, noch auf dem Drucker',
    ready: 'Abholbereit',
    collected: 'Abgeholt',
    declined: 'Abgelehnt',
    cancelled: 'Abgebrochen',
  },
  more_one: '{{count}} weiterer Druck wird nicht angezeigt.',
  more_other: '{{count}} weitere Drucke werden nicht angezeigt.',
  printers: 'Drucker',
  uses: {
    free: 'Frei ({{number}})',
    printing: 'Belegt ({{number}})',
    unavailable: 'Nicht bereit ({{number}})',
  },
  readyAt: 'Voraussichtlich fertig: {{time}}',
  noTime: 'Zeit noch unbekannt',
  withdraw: 'Zurückziehen',
  sendAgain: 'Erneut einreichen',
};
