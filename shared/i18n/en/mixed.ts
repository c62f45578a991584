export const mixed = {
  download: 'Download plate',
  downloadFor: { prusa: 'For PrusaSlicer', bambu: 'For Bambu Studio or OrcaSlicer' },
  noProfile: 'Slice it by hand, or add a profile with two filaments in Settings.',
  tapBad: 'Tap a bad part, and it is printed again.',
  list: 'Bad parts',
  discard: 'Discard',
  forStock: 'Stock',
  returned: {
    queued: 'Queued for its orders.',
    strays: 'Check the plate',
    unwanted:
      'Too little of this plate is wanted in this material. Check the material, or download it again.',
    unnamed: 'Does it make models that wait to be sliced?',
    choose: 'Choose models…',
    title: 'What is on {{name}}?',
    submit: 'Queue for these orders',
    none: 'Tick at least one.',
  },
  strays: {
    unknown: 'Not known, so discard: {{names}}.',
    doubled: 'On the plate twice, and counted once: {{names}}.',
    outdated: 'Changed or cancelled since, so discard: {{names}}.',
  },
  blockers: {
    waits: 'its plate is shared with other orders, and has to be printed or cleared for them first',
    held: 'its plate is shared with {{job}}, which is on hold or awaits approval',
    release: 'Release, approve or cancel {{job}}',
  },
  activityPhrases: { 'file.mix': 'said which models a sliced plate makes' },
  refusals: {
    mixedPlate: '{{name}} has the parts of several orders, and is printed only for those.',
    whichParts: 'Print {{print}} has several different parts. Choose the bad ones when you clear its plate.',
  },
};
