/** The Today screen. The items themselves are in `attention`. */
export const today = {
  list: 'What needs you',
  counts: {
    trouble_one: '1 in trouble',
    trouble_other: '{{count}} in trouble',
    task_one: '1 to do',
    task_other: '{{count}} to do',
    notice_one: '1 for later',
    notice_other: '{{count}} for later',
  },
  calm: 'Nothing needs you',
  nothingUrgent: 'Nothing urgent',
  done: 'Done',
  bring: 'Bring {{filament}}',
  bringFrom: 'Bring {{filament}} from {{place}}',
  noSpare: 'No spare {{filament}} on record',
  then: 'Then: {{steps}}',
  more_one: 'Show 1 more',
  more_other: 'Show more ({{count}})',
  finishing: 'Finishing next',
  left: '{{duration}} left',
  soon: 'Any moment now',
} as const;
