/** When an order will be done, and what a new one would change. */
export const estimate = {
  title: 'Estimate',
  finish: 'Expected finish',
  now: 'Now',
  onTime: 'On time',
  ifSupplied: 'if the filament arrives today',
  fromStock_one: '1 part from stock',
  fromStock_other: '{{count}} parts from stock',
  working: 'Estimating…',
  toBuy: 'Filament to buy',
  cost: 'Cost',
  margin: 'Margin {{amount}}',
  makesLate: 'Would make late',
  nothing: 'Nothing',
  more: '{{number}} more',
  obstacles: {
    unknownSku: 'Unknown SKU {{skus}}',
    missing_one: '1 part is not queued',
    missing_other: '{{count}} parts are not queued',
    noPrintTime: 'No print time',
  },
} as const;
