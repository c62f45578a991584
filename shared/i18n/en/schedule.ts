/** The controls for auto-start. */
export const schedule = {
  dispatch: 'Auto-start',
  pause: 'Pause auto-start',
  resume: 'Resume auto-start',
  started: 'Started automatically. {{reason}}',
  otherColour: 'It will not print in its preferred colour.',
  plate: {
    starts: 'Next: {{file}}.',
    startsLater: 'Next, but not yet: {{file}}.',
    nothing:
      'No job is planned here yet. After you confirm, the first suitable job will start automatically.',
    start: 'Plate is clear, start {{name}}',
    held: 'Nothing starts until someone has checked the printer.',
    resume: 'Plate is clear, resume',
  },
  settings: {
    title: 'Auto-start settings',
    summary: 'Opening and quiet hours, the gap between starts, and when to stop after failures.',
    description: 'Times are in the shop’s time zone, {{timeZone}}. A period can run past midnight.',
    staggerSeconds: 'Seconds between starts',
    staggerSecondsHint: 'Lets printers heat up in turn.',
    failureLimit: 'Failure limit',
    failureLimitHint:
      'Holds a printer after this many failures in a row, and a job that fails on this many printers. 0 means never.',
    staffedHours: 'Opening hours',
    staffedHoursHint: 'When someone can clear plates. Leave empty if someone always can.',
    quietHours: 'Quiet hours',
    quietHoursHint: 'Nothing starts automatically. Running prints continue.',
    period: 'Period {{number}}',
    from: 'From',
    to: 'To',
    add: 'Add period',
    remove: 'Remove period',
    incomplete: 'Each period needs at least one day and both times.',
  },
} as const;
