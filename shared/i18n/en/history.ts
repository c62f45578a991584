/** Lists of past prints. */
export const history = {
  search: 'Search prints',
  show: 'Show',
  filters: { all: 'All', unchecked: 'Needs checking', noJob: 'Without a job' },
  summary_one: '1 print needs checking',
  summary_other: '{{count}} prints need checking',
  export: 'Export CSV',
  noMatch: 'No prints match.',
  noneLoaded: 'None in the history loaded so far.',
  unnamed: 'Unnamed print',
  noSpool: 'No spool',
  unknownAmount: 'Amount unknown',
  unknownTime: 'time unknown',
  sources: {
    entered: 'entered',
    weighed: 'weighed',
    measured: 'measured',
    computed: 'from the file',
    estimated: 'estimated',
    unknown: 'guessed',
  },
  questions: {
    amount: 'The amount of filament is uncertain.',
    spool: 'The spool is not known.',
    outcome: 'The printer did not say how it ended.',
  },
  spool: {
    title: 'Spool {{id}}',
    back: 'All filament',
    left: '{{product}}, {{weight}} left',
    missing: 'Check the spool ID in the address.',
  },
} as const;
