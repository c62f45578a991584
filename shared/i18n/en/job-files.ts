/** The part in the job form. */
export const jobFiles = {
  none: 'No file',
  queuedAtOnce: 'Sliced files go straight into the queue.',
  deleted: 'Deleted file',
  part: 'Part',
  ownPlates: 'Each printer uses its own plate. The weight and time here are for the {{name}}.',
  setByOrder: 'The order sets the quantity, material and colour. To change them, edit the order.',
  setByStock: 'The product sets the quantity, material and colour. To change them, edit the product.',
  noSuchModel: 'No printer matches. Clear this, or add it to a printer under “Also accepts files for”.',
  slicerModelsHint: 'Other models whose files this printer can print, or your slicer’s name for it.',
} as const;
