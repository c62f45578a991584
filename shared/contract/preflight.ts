/** Blockers and tool mappings as the HTTP API gives them. */
import { z } from 'zod';
import { acceptanceKey, severityOf } from '../domain/preflight/blockers.ts';
import type { Blocker } from '../domain/preflight/schema.ts';
import type { Translator } from '../i18n/translator.ts';
import { formatBlocker, formatFix } from './blocker-messages.ts';

export const Reason = z
  .looseObject({
    code: z.string(),
    severity: z.enum(['hard', 'soft', 'manual']).meta({
      description:
        'Nothing overrides `hard`, `anyway` overrides `soft`, and `manual` stops only an automatic start.',
    }),
    message: z.string(),
    fix: z.string(),
    key: z.string().meta({ description: 'Identifies the blocker with these values, for `seen` in a start.' }),
    words: z.string().meta({ description: 'The same as `message`.' }),
  })
  .meta({
    id: 'Reason',
    description:
      'A blocker. Its other fields depend on `code`: `wants…` is what is needed, and `has…` is what is there.',
  });

export function toReason(translator: Translator, blocker: Blocker): z.output<typeof Reason> {
  const message = formatBlocker(translator, blocker);
  const fix = formatFix(translator, blocker);
  return {
    ...blocker,
    severity: severityOf(blocker),
    message,
    fix,
    key: acceptanceKey(blocker),
    words: message,
  };
}

export const MappedMaterial = z.object({
  tool: z.int().meta({ description: 'Counts from 0.' }),
  weightMg: z.int(),
  spool: z
    .string()
    .nullable()
    .meta({ description: 'Null if none is suitable, or the slot’s spool is not known.' }),
  slot: z.int().nullable().meta({ description: 'Counts from 1. Null if the spool must be loaded first.' }),
  loadInto: z.int().nullable().meta({ description: 'The slot that the spool must be put into first.' }),
  plannedMg: z.int().meta({ description: 'The amount to take from `spool`.' }),
  next: z
    .array(z.object({ spool: z.string(), plannedMg: z.int() }))
    .readonly()
    .meta({ description: 'The spools that supply the rest if `spool` runs out.' }),
  byHand: z.literal(true).optional().meta({ description: 'A person loads it when the print pauses.' }),
});

/** The response of `GET /api/v2/jobs/:id/preflight`. */
export const JobPreflight = z.object({
  job: z.string(),
  printers: z.array(
    z.object({
      printer: z.string(),
      name: z.string(),
      canStart: z.boolean().meta({ description: 'A start without options would be accepted.' }),
      canStartAnyway: z.boolean().meta({ description: 'A start with `anyway` would be accepted.' }),
      canDispatch: z.boolean().meta({ description: 'Automatic dispatch may start it here now.' }),
      dispatchWait: z
        .object({ code: z.string(), message: z.string() })
        .nullable()
        .meta({ description: 'Why automatic dispatch would wait even if the job fitted.' }),
      mapping: z.array(
        MappedMaterial.extend({
          label: z
            .string()
            .nullable()
            .meta({ description: 'The printer’s own name for `slot`, such as A2.' }),
        }),
      ),
      blockers: z.array(Reason),
    }),
  ),
});
export type JobPreflight = z.output<typeof JobPreflight>;
