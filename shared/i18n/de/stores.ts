import type { stores as english } from '../en/stores.ts';
import type { Translation } from '../language.ts';

export const stores: Translation<typeof english> = {
  title: 'Onlineshops',
  name: 'WooCommerce und Shopify',
  description:
    'Bezahlte Bestellungen kommen von selbst an. Erstattungen, Änderungen und Stornos werden übernommen.',
  add: 'Onlineshop verbinden',
  edit: '{{name}} bearbeiten',
  test: 'Verbindung testen',
  connect: 'Verbinden',
  save: 'Speichern',
  poll: 'Jetzt abrufen',
  polled: 'Auf dem neuesten Stand.',
  failing: 'Gestört seit {{time}}: {{reason}}',
  due_one: 'Fällig 1 Tag nach der Zahlung',
  due_other: 'Fällig {{count}} Tage nach der Zahlung',
  kinds: { woocommerce: 'WooCommerce', shopify: 'Shopify (experimentell)' },
  help: {
    woocommerce: 'In WooCommerce unter Einstellungen > Erweitert > REST-API einen Schlüssel anlegen.',
    shopify:
      'Noch nicht mit einem echten Shop erprobt. Im Dev Dashboard von Shopify eine App anlegen, die Bestellungen lesen darf, und sie installieren.',
  },
  fields: {
    kind: 'Onlineshop',
    url: 'Adresse',
    woocommerce: { key: 'Consumer-Key', secret: 'Consumer-Secret' },
    shopify: { key: 'Client-ID', secret: 'Client-Secret oder Zugriffstoken' },
    replace: 'Neue Adresse oder neue Schlüssel eingeben',
    leadDays: 'Tage von der Zahlung bis zum Termin',
    writeBack:
      'Im Onlineshop eine private Notiz oder ein Tag hinzufügen, wenn die Teile fertig sind (der Schlüssel braucht Schreibrechte)',
  },
  earlier: {
    action: 'Frühere Bestellungen wählen…',
    title: 'Bestellungen, die schon warten',
    description: 'Ankreuzen, welche PrintRaft drucken soll. Neue Bestellungen kommen von selbst an.',
    loading: 'Der Onlineshop wird abgefragt…',
    none: 'Die Verbindung funktioniert. Es warten keine Bestellungen.',
    all: 'Alle {{number}} Bestellungen',
    dialog: 'Frühere Bestellungen wählen',
    submit: 'Bestellungen übernehmen',
  },
  remove: {
    submit: 'Trennen',
    title: '{{name}} trennen?',
    description:
      'Die Schlüssel werden gelöscht. Die Bestellungen bleiben, folgen dem Onlineshop aber nicht mehr.',
  },
  readyNote: 'PrintRaft: Teile fertig',
  tooManyOrders:
    'Der Onlineshop listet mehr als die höchstens möglichen {{max}} Bestellungen auf einmal. Alte Bestellungen dort abschließen.',
  problems: {
    unauthorized: 'Der Onlineshop lehnt den Schlüssel ab. Prüfen, ob er stimmt und Bestellungen lesen darf.',
    rejected:
      'Bestellungen kommen an, aber der Schlüssel darf nicht schreiben. Das erlauben oder Notizen und Tags ausschalten.',
    secretMissing:
      'Der Schlüssel ist nicht mehr gespeichert. Den Onlineshop bearbeiten und ihn neu eingeben.',
    notFound:
      'Unter dieser Adresse gibt es keinen Onlineshop. In WordPress dürfen die Permalinks nicht auf „Einfach“ stehen.',
    badResponse:
      'Der Onlineshop antwortet statt mit Bestellungen mit einem Fehler oder einer Webseite, etwa einer Anmeldung.',
  },
  attention: {
    store: 'Verbindung zum Onlineshop',
    earlier: 'Frühere Bestellungen',
    earlierOrders_one: '1 Bestellung wurde vor dem Verbinden bezahlt.',
    earlierOrders_other: '{{count}} Bestellungen wurden vor dem Verbinden bezahlt.',
    whichRefunded: 'Welches wurde erstattet?',
    refundedUnits_one:
      'Der Onlineshop hat 1 davon erstattet. Bis es storniert ist, wird keines gestartet oder versendet.',
    refundedUnits_other:
      'Der Onlineshop hat {{count}} davon erstattet. Bis sie storniert sind, wird keines gestartet oder versendet.',
    cancelUnit: '„{{text}}“ stornieren',
    paymentMethod: 'Bestellungen mit „{{method}}“ vor der Zahlung drucken?',
    unpaidOrders:
      '{{orders}}: noch nicht bezahlt. Die Antwort gilt auch für spätere Bestellungen mit dieser Zahlungsart.',
    onAccount: 'Zahlung später fällig',
    printUnpaid: 'Sofort drucken',
    paidFirst: 'Zahlung abwarten',
    missed: 'Bestellungen können fehlen',
    missedOrders:
      'Der Onlineshop wurde so lange nicht gelesen, dass er die Bestellungen vom {{from}} bis {{to}} nicht mehr zeigt. Diese dort exportieren und die Datei importieren.',
    pastLimit: 'Bestellung überschreitet eine Grenze',
    limitedOrders: '{{orders}}: {{limit}}. Im Onlineshop korrigieren oder von Hand eingeben.',
    limits: {
      tooManyLines: 'Eine Bestellung kann höchstens {{max}} Positionen haben',
      tooManyUnits: 'Die Menge einer Position kann höchstens {{max}} sein',
      tooManyPlates: 'Eine Position kann höchstens {{max}} Platten eines Teils umfassen',
      priceTooHigh: 'Ein Preis kann höchstens {{max}} betragen',
      tooManyValues: 'Eine Position kann höchstens {{max}} Optionen und Texte haben',
      textTooLong: 'Ein Text kann höchstens {{max}} Zeichen haben',
      tooLarge: 'Die Positionen und Texte einer Bestellung können höchstens {{max}} KiB umfassen',
    },
    titles: {
      noItems: 'Bestellung ohne Artikel',
      hidden: 'Bestellung folgt dem Onlineshop nicht mehr',
      note: 'Anmerkung zur Bestellung',
      unreadable: 'Bestellung nicht lesbar',
      otherStatus: 'Bestellung mit unbekanntem Status',
      printed: 'Bestellung nach Druckbeginn geändert',
      shipped: 'Versendet, aber es fehlen Teile',
      conflict: 'Bestellung weicht vom Onlineshop ab',
    },
    details: {
      noItems: '{{orders}}: bezahlt, aber ohne Produkt. Falls etwas gedruckt werden soll, von Hand eingeben.',
      hidden: '{{orders}}: dort gelöscht oder älter als 60 Tage. Vor dem Versand im Onlineshop prüfen.',
      note: '{{orders}}: im Onlineshop nachlesen. Gedruckt wird wie bestellt.',
      unreadable: '{{orders}}: im Onlineshop nachsehen und dort korrigieren oder von Hand eingeben.',
      otherStatus:
        '{{orders}}: Es wird nichts gedruckt. Falls doch nötig, im Onlineshop auf „In Bearbeitung“ setzen.',
      printed:
        '{{orders}}: im Onlineshop storniert, erstattet oder verringert. Nicht gelieferte Teile gehen ins Lager.',
      shipped:
        '{{orders}}: im Onlineshop abgeschlossen. Hier stornieren, wenn nichts mehr gedruckt werden soll.',
      conflict:
        '{{orders}}: hier versendet, geschlossen oder bearbeitet und daher nicht angepasst. Beide vergleichen.',
    },
  },
};
