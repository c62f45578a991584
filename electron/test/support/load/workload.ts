/** The mixed workload: printers, spools, jobs, and an occasional job that is refused. */
import type { WriteRequest } from './history.ts';

/** Records that the jobs refer to, created before the load starts. */
export const BASE: readonly WriteRequest[] = [
  {
    id: 'base-printer',
    list: 'printers',
    body: { id: 'base-printer', company: 'Prusa', model: 'MK4S' },
    expected: 201,
  },
  {
    id: 'base-spool',
    list: 'filaments',
    body: {
      id: 'base-spool',
      type: 'PLA',
      color: 'Galaxy Black',
      total_weight_in_grams: 10_000,
      remaining_weight_in_grams: 10_000,
    },
    expected: 201,
  },
];

/** A writer's `n`-th write. */
export function mixedWrite(writer: number, n: number): WriteRequest {
  const id = `w${writer}-${n}`;
  switch ((writer + n) % 8) {
    case 0:
      return job(id, 'base-printer', 201);
    case 4:
      return job(id, 'no-such-printer', 404);
    case 6:
      return {
        id,
        list: 'filaments',
        body: {
          id,
          type: 'PETG',
          color: 'Orange',
          total_weight_in_grams: 1_000,
          remaining_weight_in_grams: 1 + (n % 1_000),
        },
        expected: 201,
      };
    default:
      return printer(id);
  }
}

/** Creates a printer, the smallest write. */
export function printer(id: string): WriteRequest {
  return { id, list: 'printers', body: { id, company: 'Bambu Lab', model: 'X1 Carbon' }, expected: 201 };
}

function job(id: string, printerId: string, expected: number): WriteRequest {
  return {
    id,
    list: 'jobs',
    body: {
      id,
      printer_id: printerId,
      filament_id: 'base-spool',
      filepath: `parts/${id}.gcode`,
      print_weight_in_grams: 0.001,
    },
    expected,
  };
}
