export const units = {
  seconds: '{{seconds}} s',
  minutes: '{{minutes}} min',
  hours: '{{hours}} h {{minutes}} min',
  wholeHours: '{{hours}} h',
  days_one: '1 day',
  days_other: '{{count}} days',
} as const;
