/** The response of `GET /api/v2/attention`. */
import { z } from 'zod';
import { type AttentionItem, ITEM_SCHEMAS } from './item.ts';

const Wording = z.object({
  title: z.string().meta({ description: 'In English, such as `MK4S-1: Out of filament`.' }),
  detail: z.string().meta({ description: 'The reason or the next step. May be empty.' }),
  file: z.string().meta({ description: 'The name of the print or job that the item concerns, or empty.' }),
});

export const AttentionList = z.object({
  items: z.array(
    z.union(ITEM_SCHEMAS.map((schema) => schema.extend(Wording.shape).meta({ ...schema.meta() }))),
  ),
});

export type AttentionList = Readonly<{ items: readonly (AttentionItem & z.output<typeof Wording>)[] }>;

/** What a client can read of any item, even of a kind that it does not know. */
export const AttentionSummary = z.object({
  items: z.array(z.looseObject({ severity: z.string(), ...Wording.shape })),
});
