import type { Translation } from '../language.ts';
import type { units as english } from '../en/units.ts';

export const units: Translation<typeof english> = {
  seconds: '{{seconds}} s',
  minutes: '{{minutes}} min',
  hours: '{{hours}} h {{minutes}} min',
  wholeHours: '{{hours}} h',
  days_one: '1 Tag',
  days_other: '{{count}} Tage',
};
