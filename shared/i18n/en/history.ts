/** Lists of past prints. */
export const history = {
  search: 'Search prints',
  show: 'Show',
  filters: { all: 'All', unchecked: 'Needs checking', estimated: 'Estimated', noJob: 'Without a job' },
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
    computed: 'calculated',
    estimated: 'estimated',
    unknown: 'guessed',
  },
  questions: {
    amount: 'The amount of filament is uncertain.',
    spool: 'The spool is not known.',
    reportedSpool: 'The printer reported a spool that PrintRaft did not expect.',
    outcome: 'The printer did not say how it ended.',
  },
  import: {
    menu: 'Import earlier prints',
    title: 'Import earlier prints from {{printer}}',
    description:
      'Adds up to 1,000 prints that the printer remembers from before it was connected. No spool changes.',
    submit: 'Import',
    periods: { month: 'Last 30 days', year: 'Last 12 months', all: 'All' },
  },
  spool: {
    title: 'Spool {{id}}',
    back: 'All filament',
    left: '{{product}}, {{weight}} left',
    missing: 'Check the spool ID in the address.',
  },
} as const;
