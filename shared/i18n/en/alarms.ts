export const alarms = {
  titles: { running: 'Print may have failed', finished: 'Check the parts' },
  seenByDetector: 'The detector saw signs of a failed print.',
  stages: {
    printing: 'It is still printing.',
    paused: 'It is paused.',
    finished: 'It ran to the end, and its parts wait for your answer.',
  },
  stop: 'Stop and reprint…',
  fine: 'All is well',
  fineResume: 'All is well, resume',
  failed: 'It failed',
  badParts: 'Some are bad…',
  photo: 'The picture that raised the alarm on {{printer}}',
  watched: 'Watched for failures',
  pauseOn: 'Pause on an alarm',
  pauseOff: 'Do not pause on an alarm',
  lightOn: 'Turn the light on',
  unwatched: {
    titles: {
      detector: 'Failure detector not working',
      dark: 'Too dark to watch',
      frozen: 'Camera frozen',
      noPicture: 'No camera picture',
    },
    printers: 'Not watched: {{names}}',
    fixes: {
      dark: 'Light the bed.',
      frozen: 'Restart the camera or its streaming program.',
      noPicture: 'Check the camera on the printer’s page.',
    },
  },
  pace: {
    usual_one: 'Checking {{count}} print every {{seconds}} seconds.',
    usual_other: 'Checking {{count}} prints, each every {{seconds}} seconds.',
    slow: 'The checks cannot keep up with the usual {{seconds}} seconds.',
    none: 'No print is being checked now.',
  },
} as const;
