import { expect, it } from 'vitest';
import { about, SHOP } from '#shared/attention/item.ts';
import { formatItem } from '#shared/attention/messages.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { jobName } from '../../store/replica/names.ts';

it.each(['lid.gcode', 'Wall bracket for the label printer_0.2mm_PETG_MK4S_1h32m.bgcode'])(
  'calls the job %s what every other screen calls it',
  (name) => {
    const jobs = [{ id: 'J-0001', name }];
    const { detail } = formatItem(ENGLISH, { ...about('held', 'notice', SHOP), action: 'openJobs', jobs });
    expect(detail).toBe(jobName('J-0001', name));
  },
);
