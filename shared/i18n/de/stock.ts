import type { Translation } from '../language.ts';
import type { stock as english } from '../en/stock.ts';

export const stock: Translation<typeof english> = {
  summary_one: '1 Teil',
  summary_other: '{{count}} Teile',
  search: 'Lager durchsuchen',
  showAll: 'Alle Teile zeigen',
  notFound: 'Keine Teile gefunden',
  empty: {
    title: 'Noch nichts auf Lager',
    text: 'Überzählige Teile aus Bestellungen erscheinen hier. Auch Magnete, Schrauben oder Kartons lassen sich anlegen. Sie zählen dann zu den Kosten und stehen auf Picklisten.',
  },
  columns: {
    name: 'Teil',
    onHand: 'Bestand',
    allocated: 'Zurückgelegt',
    available: 'Frei',
    minimum: 'Minimum',
    coming: 'Unterwegs',
  },
  bought: 'Zugekauft',
  printing: '{{number}} im Druck',
  queued: '{{number}} eingeplant',
  allocated: '{{number}} zurückgelegt',
  low: '(zu wenige)',
  show: 'Bestand von {{name}} zeigen',
  count: {
    action: 'Bestand zählen',
    title: 'Bestand von {{name}} zählen',
    text: 'Alle vorhandenen Teile zählen, auch die für Bestellungen zurückgelegten. Was noch auf einem Drucker liegt, zählt nicht.',
    allocated: 'Davon {{number}} zurückgelegt.',
    tooFew: 'Bestellungen verlieren {{number}} ihrer Teile. Sie werden neu gedruckt.',
    other: 'Weitere Farbe',
  },
  order: {
    action: 'Als bestellt markieren…',
    title: '{{name}} nachbestellen',
    hint: 'Alle Stücke, die noch nicht eingetroffen sind.',
  },
  receive: {
    action: 'Lieferung buchen…',
    title: 'Lieferung von {{name}} buchen',
    field: 'Eingetroffene Stückzahl',
    submit: 'Einlagern',
  },
  discard: '{{number}} entsorgen',
  oldVersion: {
    title: 'Druckt eine alte Version',
    replaced: 'Das Teil hat eine neue Version.',
    discards_one: 'Wird der Druck fertig, ist sein Teil Ausschuss.',
    discards_other: 'Wird der Druck fertig, sind seine {{count}} Teile Ausschuss.',
    stop: 'Druck stoppen',
  },
  handOver: 'Übergeben',
};
