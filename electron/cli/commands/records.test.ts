import { describe, expect, it } from 'vitest';
import { formatJobs } from './records.ts';

const job = {
  id: 'J1',
  printer_id: 'P1',
  filament_id: 'S1',
  filepath: 'a.gcode',
  print_weight_in_grams: 12.5,
  status: 'Queued',
  created_at: new Date(2025, 0, 2, 3, 4, 59).getTime() / 1000,
} as const;

describe('formatJobs', () => {
  it('shows local times to the minute', () => {
    expect(formatJobs([job])).toBe(
      [
        'JOB  STATUS  PRINTER  SPOOL  WEIGHT  CREATED           COMPLETED  FILE',
        'J1   Queued  P1       S1     12.5 g  2025-01-02 03:04  –          a.gcode',
        '',
      ].join('\n'),
    );
  });

  it('shows a dash for an out-of-range time', () => {
    expect(formatJobs([{ ...job, created_at: 1e300 }])).toMatch(/12\.5 g +– +– /);
  });
});
