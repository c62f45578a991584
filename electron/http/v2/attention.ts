/** `GET /api/v2/attention`: everything that needs a person. */
import { attentionItems } from '#shared/attention/items.ts';
import { formatHeadline, formatItem } from '#shared/attention/messages.ts';
import { hasDueJobs, nothingLate } from '#shared/attention/plan.ts';
import type { AttentionList } from '#shared/attention/response.ts';
import { can } from '#shared/domain/access/permissions.ts';
import type { AuthorizedWorkstation } from '../../api/authorize.ts';
import { exclusiveTurn } from '../../api/clients/turn-queue.ts';
import { liveInput } from '../../api/live-input.ts';
import { translatorFor } from './errors.ts';

export async function readAttention(workstation: AuthorizedWorkstation): Promise<AttentionList> {
  workstation.require('shop.view');
  const { forecasts } = workstation;
  // The first stage is asked for first, so that the thread starts with it.
  const [steps, lateness] = await Promise.all([
    forecasts.agenda(),
    hasDueJobs(workstation.shop) ? forecasts.lateness() : nothingLate(liveInput(workstation).now),
  ]);
  await exclusiveTurn();
  const plan = { ...steps, lateness, hasFailed: lateness === null || steps === null };
  const input = liveInput(workstation);
  const translator = translatorFor(input.shop);
  const items = attentionItems({
    ...input,
    plan,
    allows: (permission) => can(input.shop, workstation.principal, permission),
  });
  return {
    items: items.map((item) => ({
      ...item,
      ...formatItem(translator, item),
      title: formatHeadline(translator, item),
    })),
  };
}
