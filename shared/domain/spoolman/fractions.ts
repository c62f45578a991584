/** Moonraker's reports are a few milligrams each, so their fractions must add up. */
import { z } from 'zod';
import { command, edit } from '../handler.ts';
import { NG_PER_MG } from './schema.ts';
import { use } from './use.ts';

/** Rounds a report to milligrams, and keeps the rest for the next one. `ng` is nanograms on top of `mg`. */
export const useExactly = command(
  { permission: 'filament.manage' },
  use.schema.extend({ ng: z.int().min(0).max(NG_PER_MG).optional() }),
  (draft, { ng = 0, ...body }, meta) => {
    const before = draft.get('spools', body.id);
    const totalNg = (before?.spoolman.remainderNg ?? 0) + ng;
    const carriedMg = Math.round(totalNg / NG_PER_MG);
    const result = use.handle(draft, { ...body, mg: body.mg + carriedMg }, meta);
    const after = draft.get('spools', body.id);
    if (after !== undefined && after !== before)
      edit(draft, 'spools', after.id, {
        spoolman: { ...after.spoolman, remainderNg: totalNg - carriedMg * NG_PER_MG },
      });
    return result;
  },
);
