/** Printing and scanning spool labels. */
export const labels = {
  one: 'Print label…',
  many: 'Print labels…',
  title_one: 'Print label',
  title_other: 'Print {{count}} labels',
  scale: 'In the print dialog, choose the matching paper size and 100% scale.',
  stock: 'Label stock',
  option: '{{name}} ({{size}} mm)',
  roll: 'Roll',
  start: 'Start at label',
  preview: 'Preview of the first page',
  print_one: 'Print 1 page',
  print_other: 'Print {{count}} pages',
  scan: {
    title: 'Spool {{id}}',
    left: '{{left}} of {{total}} left',
    place: 'Location: {{place}}',
    load: 'Load or move',
    retired: 'This spool is retired. Restore it on the Filament screen to use it again.',
    unknown: 'Spool not found',
    noMatch:
      'No spool has the code “{{code}}”. If that looks garbled, set the scanner to this device’s keyboard layout.',
  },
} as const;
