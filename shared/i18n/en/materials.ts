/** The materials of jobs and prints. */
export const materials = {
  numbered: 'Material {{number}}',
  add: 'Add material',
  remove: 'Remove material {{number}}',
  colourRequired: 'Colour required',
  notStocked: 'Not in stock. The job will wait, and appear in the reorder list.',
} as const;
