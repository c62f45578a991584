import type { Translation } from '../language.ts';
import type { mismatches as english } from '../en/mismatches.ts';

export const mismatches: Translation<typeof english> = {
  otherPrinter: 'nur für {{printer}}',
  busy: 'im Druck',
  plate: 'Platte nicht geräumt',
  maintenance: 'Wartung',
  retired: 'ausgemustert',
  nozzle: 'Düse {{wants}} verlangt, hat {{has}}',
  noSuchModel: 'geslict für {{wants}}, kein Drucker passt dazu',
  model: 'geslict für {{wants}}, nicht für {{has}}',
  plateType: 'Platte {{wants}} verlangt, hat {{has}}',
  volume: {
    width: 'Breite {{wants}} mm verlangt, hat {{has}} mm',
    depth: 'Tiefe {{wants}} mm verlangt, hat {{has}} mm',
    height: 'Höhe {{wants}} mm verlangt, hat {{has}} mm',
  },
  tag: '„{{wants}}“ verlangt',
  notAllowed: 'druckt kein {{material}}',
  unapproved: 'die Freigabe fehlt',
  noPrinter: 'es gibt keinen Drucker',
  noSpool: 'keine passende Spule eingelegt',
  otherSpool: 'nur für Spule {{spool}}',
  material: 'braucht {{wants}}, hat {{has}}',
  colour: 'braucht {{wants}}, hat {{has}}',
  grams: 'braucht {{wants}}, {{free}} sind auf {{spool}} nach Reservierungen übrig',
  shortfall: 'es fehlen {{short}} {{product}}',
  slots: 'braucht {{wants}} Spulenplätze, hat {{has}}',
  runsOut: '{{spool}} ist nach {{left}} leer und muss gegen {{next}} getauscht werden',
  neededLater: 'ein späterer Auftrag braucht das Filament auf {{spool}}',
  spoolElsewhere: 'seine Spule druckt auf {{printer}}',
};
