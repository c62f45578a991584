/** The library files in the job form. */
export const jobFiles = {
  none: 'No file',
  deleted: 'Deleted file',
  name: 'Job name',
  alternate: 'File for another printer model',
  nextAlternate: 'File for another printer model ({{number}})',
  noSuchModel: 'No printer matches. Clear this, or add it to a printer under “Also accepts files for”.',
  slicerModelsHint: 'Other models whose files this printer can print, or your slicer’s name for it.',
} as const;
