import type { Translation } from '../language.ts';
import type { products as english } from '../en/products.ts';

export const products: Translation<typeof english> = {
  none: 'Keine Produkte',
  summary_one: '1 Produkt',
  summary_other: '{{count}} Produkte',
  empty: {
    title: 'Produkte anlegen',
    text: 'Bestellungen finden ein Produkt über seine SKU und nehmen seine Teile zuerst aus dem Lager.',
  },
  notFound: 'Keine Produkte gefunden',
  search: 'Produkte suchen',
  showRetired: 'Ausgemusterte zeigen',
  retired: 'Ausgemustert',
  columns: {
    sku: 'SKU',
    name: 'Name',
    price: 'Preis',
    stock: 'Bestand',
    minimum: 'Minimum',
    available: 'Frei',
  },
  parts_one: '1 Teil',
  parts_other: '{{count}} Teile',
  new: 'Neues Produkt',
  fromFiles: 'Produkt anlegen',
  add: 'Produkt hinzufügen',
  editTitle: '{{name}} bearbeiten',
  editText: 'Bestehende Bestellungen behalten das Produkt so, wie es verkauft wurde.',
  save: 'Speichern',
  fields: {
    minimumStock: 'Mindestbestand',
    aliases: 'Weitere SKUs',
    parts: 'Teile',
    quantity: 'Anzahl pro Produkt',
  },
  aliasHint: 'Für Shops, die dieses Produkt unter einer anderen SKU führen. Mit Kommas trennen.',
  addPart: 'Teil hinzufügen …',
  openPart: '{{name}} öffnen',
  fixColour: 'Feste Farbe …',
  variants: {
    title: 'Preis, SKU und Bestand je Variante',
    rows: 'Eine Zeile je',
    row: 'Variante {{name}}',
  },
  each: 'je {{number}}',
  available: '({{number}} frei)',
};
