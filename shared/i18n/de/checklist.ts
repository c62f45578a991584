import type { Translation } from '../language.ts';
import type { checklist as english } from '../en/checklist.ts';

export const checklist: Translation<typeof english> = {
  title: 'Der erste Druck',
  done: 'Fertig',
  hide: 'Checkliste ausblenden',
  purpose: 'Wofür ist diese Werkstatt da?',
  purposes: {
    selling: 'Produkte verkaufen',
    service: 'Für Kunden drucken',
    class: 'Eine Klasse',
    personal: 'Für mich',
  },
  steps: {
    printer: 'Einen Drucker hinzufügen',
    spools: 'Spulen anlegen',
    file: 'Eine Datei wählen',
    library: 'Druckdateien hinzufügen',
    products: 'Produkte importieren',
    orders: 'Bestellungen importieren',
    prices: 'Preise festlegen',
    details: 'Adresse und Logo eintragen',
    quote: 'Ein Angebot erstellen',
    signIn: 'Anmeldung einschalten',
    pupils: 'Die Klasse hinzufügen',
    autoStart: 'Automatischen Start einschalten',
    print: 'Drucken',
  },
  help: {
    printer: 'PrintRaft sucht die Drucker im Netzwerk.',
    spools: 'Mit ihrem Preis zeigt PrintRaft, was jeder Druck kostet.',
    file: 'Eine Druckdatei wählen oder auf dieses Fenster ziehen.',
    library: 'Die Druckdateien aller Produkte wählen, alle auf einmal.',
    products: 'Aus Etsy, Shopify oder WooCommerce übernehmen. Die Dateien werden am Namen erkannt.',
    orders: 'Die exportierten Bestellungen wählen oder unten den Onlineshop verbinden.',
    prices: 'Währung, Stundensatz und Aufschlag ergeben den Preis jedes Angebots.',
    details: 'Sie stehen auf jedem Angebot.',
    quote: 'Die Dateien des Kunden zu einer neuen Bestellung hinzufügen und sie als Angebot speichern.',
    signIn: 'Wer sie einschaltet, wird Admin. Die Klasse kann nur Drucke einreichen.',
    pupils: 'Die Namen einfügen und die Anmeldekarten drucken.',
    autoStart:
      'Jeder Drucker startet dann seinen nächsten Auftrag, sobald seine Platte als frei bestätigt ist.',
    print: 'In der Liste auf dieser Seite starten, mit dem geladenen Filament.',
  },
  currency: {
    question: '{{currency}} verwenden?',
    reason: 'Diese Preise sind in {{currency}}, die Werkstatt rechnet in {{own}}. Nichts wird umgerechnet.',
    use: '{{currency}} verwenden',
  },
  optional: 'Optional:',
  extras: {
    spool: 'Eine Spule anlegen',
    import: 'Drucker und Spulen aus CSV importieren',
    store: 'Shopify oder WooCommerce verbinden',
    costs: 'Währung ({{currency}}), Kosten und Gebühren festlegen',
    hours: 'Öffnungszeiten festlegen',
  },
};
