/** The setup checklist of a new shop. */
export const checklist = {
  title: 'Your first print',
  done: 'Done',
  hide: 'Hide checklist',
  steps: { printer: 'Add a printer', file: 'Choose a file', print: 'Print it' },
  help: {
    printer: 'PrintRaft looks for it on your network.',
    file: 'Pick a sliced file, or drop one on this window.',
    print: 'Start it from the list above, with the filament that is loaded.',
  },
  optional: 'Optional:',
  extras: {
    spool: 'Add a spool',
    import: 'Import printers and spools from CSV',
    hours: 'Set your opening hours',
  },
} as const;
