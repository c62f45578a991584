/** Models, and slicing them. */
export const slicing = {
  toSlice: 'To slice',
  toReview: 'Check the slice',
  states: {
    slicing: 'Slicing, {{percent}}%',
    review: 'It prints once you approve it.',
    noProfile: 'Slice it by hand, or choose a file to slice new parts like.',
    noProfileFor: 'Slice it by hand, or choose a {{material}} file to slice new parts like.',
    noSlicer: 'No computer that is on has PrusaSlicer. Install it, or slice this by hand.',
    oldSlicer:
      'No computer that is on has PrusaSlicer {{version}} or later. Update it, or slice this by hand.',
  },
  problems: {
    tooLarge: 'It does not fit the printer. Scale it, or lay it on another side.',
    failed: 'PrusaSlicer could not slice it.',
    badOutput: 'What PrusaSlicer made of it cannot be printed.',
    timeout: 'Slicing took too long and was stopped.',
    outOfMemory: 'Slicing needed too much memory and was stopped.',
    unavailable: 'It cannot be sliced at the moment. PrintRaft keeps trying.',
    cancelled: 'Slicing was cancelled.',
  },
  refusals: {
    notSlicedYet: '{{name}} has not been sliced yet. Put it on an order, or slice it first.',
    noModel: '{{name}} has no model.',
    twoModels: 'A part has one model, and {{name}} would bring a second. Delete the older model first.',
    notProfile: '{{name}} cannot be a profile. Choose a file that PrusaSlicer sliced for one filament.',
    fileIsProfile: 'The file {{name}} cannot be deleted because new parts are sliced like it.',
  },
} as const;
