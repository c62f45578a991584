/** Sentence fragments that explain why a job does not fit a printer. */
export const mismatches = {
  otherPrinter: 'for {{printer}} only',
  busy: 'printing',
  plate: 'plate not cleared',
  maintenance: 'maintenance',
  retired: 'retired',
  nozzle: 'needs a {{wants}} nozzle, has {{has}}',
  plateType: 'needs {{wants}} plate, has {{has}}',
  volume: {
    width: 'needs {{wants}} mm width, has {{has}} mm',
    depth: 'needs {{wants}} mm depth, has {{has}} mm',
    height: 'needs {{wants}} mm height, has {{has}} mm',
  },
  tag: 'needs tag "{{wants}}"',
  notAllowed: 'does not print {{material}}',
  noPrinter: 'no printer available',
  noSpool: 'no matching spool loaded',
  otherSpool: 'for spool {{spool}} only',
  material: 'needs {{wants}}, has {{has}}',
  colour: 'needs {{wants}}, has {{has}}',
  grams: 'needs {{wants}}, {{free}} left after reservations',
  spoolElsewhere: 'its spool is in use on {{printer}}',
} as const;
