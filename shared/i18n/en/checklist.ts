/** The setup checklist of a new shop. */
export const checklist = {
  title: 'Set up your shop',
  progress: '{{done}} of {{total}} steps done',
  done: 'Done',
  hide: 'Hide checklist',
  steps: {
    printer: 'Connect a printer',
    spool: 'Add a spool',
    print: 'Print a file',
    computer: 'Add a second computer',
  },
  help: {
    printer: '{{kinds}}. Track any other printer by hand.',
    spool: 'Optional. PrintRaft then deducts the filament that each print uses.',
    print: 'Choose a sliced file, or drop one on this window.',
    start: 'Start a job. This step is done when the print finishes.',
    computer:
      'Two computers keep two copies of your data. It takes three to keep working when any one fails.',
  },
} as const;
