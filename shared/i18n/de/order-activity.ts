import type { Translation } from '../language.ts';
import type { orderActivity as english } from '../en/order-activity.ts';

export const orderActivity: Translation<typeof english> = {
  line: '{{quantity}} × {{name}}',
  quoted: '„{{name}}“',
  parts: {
    replaced_one: 'eine Platte von {{names}} ersetzt',
    replaced_other: '{{count}} Platten von {{names}} ersetzt',
    added_one: 'eine Platte zu {{names}} hinzugefügt',
    added_other: '{{count}} Platten zu {{names}} hinzugefügt',
    merged: 'Teile zu {{names}} zusammengeführt',
    quantity: 'die Teile pro Platte von {{names}} auf {{quantity}} gesetzt',
  },
  phrases: {
    'order.create': 'eine Bestellung für {{name}} angelegt',
    'order.edit': 'die Bestellung für {{name}} bearbeitet',
    'order.accept': 'das Angebot für {{name}} angenommen',
    'order.requeue': 'die fehlenden Teile der Bestellung für {{name}} eingereiht',
    'order.reject': 'Teile der Bestellung für {{name}} aussortiert',
    'order.deliver': 'die Bestellung für {{name}} ausgeliefert',
    'order.cancel': 'die Bestellung für {{name}} storniert',
    'order.sync': 'die Bestellung für {{name}} aus dem Onlineshop übernommen',
    'order.import': 'eine Bestellung für {{name}} importiert',
    'product.create': 'das Produkt „{{name}}“ angelegt',
    'product.edit': 'das Produkt „{{name}}“ bearbeitet',
    'product.retire': 'das Produkt „{{name}}“ ausgemustert',
    'product.restore': 'das Produkt „{{name}}“ wiederhergestellt',
    'product.import': 'das Produkt „{{name}}“ importiert',
    'part.create': 'das Teil „{{name}}“ angelegt',
    'part.setPlate': 'die Platten von „{{name}}“ geändert',
    'part.edit': 'das Teil „{{name}}“ bearbeitet',
    'part.slice': 'geändert, wie „{{name}}“ geslict wird',
    'part.approve': 'das Slicing von „{{name}}“ freigegeben',
    'part.count': 'das Teil „{{name}}“ gezählt',
    'part.receive': 'Lieferung von „{{name}}“ eingebucht',
    'part.import': 'das Teil „{{name}}“ importiert',
  },
};
