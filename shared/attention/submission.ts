/** What an approver needs to know about a submitted print. */
import { z } from 'zod';
import { senderName } from '../domain/access/names.ts';
import { waitingCopies, waitingParts } from '../domain/jobs/schema.ts';
import type { JobView, Order, Shop } from '../domain/model.ts';
import type { LibraryPlate } from '../domain/parts/plates.ts';
import { joinFacts } from '../i18n/bidi.ts';
import type { Translator } from '../i18n/translator.ts';
import { sumBy } from '../lib/arrays.ts';
import { SECOND_MS } from '../lib/time.ts';

export const Submission = z.object({
  sender: z.string().meta({ description: 'The name of a person or token. Empty for a watched folder.' }),
  quantity: z.int(),
  weightMg: z
    .int()
    .nullable()
    .meta({ description: 'The filament for the whole quantity. Null if it is not known yet.' }),
  seconds: z
    .int()
    .nullable()
    .meta({ description: 'The print time for the whole quantity. Null if it is not known yet.' }),
});
export type Submission = z.output<typeof Submission>;

const times = (amount: number | null | undefined, factor: number) =>
  amount ? Math.round(amount * factor) : null;

export const jobSubmission = (shop: Shop, job: JobView): Submission => ({
  sender: senderName(shop, job.submittedBy) ?? '',
  quantity: waitingParts(job),
  weightMg: times(job.weightMg, waitingCopies(job)),
  seconds: times(job.estimateSeconds, waitingCopies(job)),
});

/**
 * Describes a submitted model. Its weight and time are known only once it is sliced.
 * @param slice the sliced plate that waits for approval, if there is one
 */
export function modelSubmission(
  shop: Shop,
  order: Order,
  quantity: number,
  slice?: LibraryPlate,
): Submission {
  const plates = quantity / (slice?.quantity ?? 1);
  return {
    sender: senderName(shop, order.submittedBy) ?? '',
    quantity,
    weightMg: times(
      sumBy(slice?.filaments ?? [], ({ weightMg }) => weightMg ?? 0),
      plates,
    ),
    seconds: times(slice?.plate.estimateSeconds, plates),
  };
}

export const formatSubmission = (
  { t, number, roundedWeight, duration }: Translator,
  { sender, quantity, weightMg, seconds }: Submission,
): string =>
  joinFacts(
    sender !== '' && t('account.approval.submittedBy', { name: sender }),
    quantity > 1 && t('account.approval.quantity', { number: number(quantity) }),
    weightMg !== null && roundedWeight(weightMg),
    seconds !== null && duration(seconds * SECOND_MS),
  );
