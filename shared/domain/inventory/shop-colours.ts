/**
 * Extends `settings.edit`, so that a change of `anyColour` also updates the queued jobs. Orders keep the
 * colours that they already have.
 */
import { resolveBoughtParts } from '../catalogue/bought-parts.ts';
import { edit, refuse } from '../handler.ts';
import { followShopColourRule } from '../jobs/colours.ts';
import { editSettings } from '../settings/handlers.ts';
import { inIdOrder } from '../text.ts';
import { colouredAs } from './add-job.ts';
import { minimumsIn } from './stock.ts';

export const editShopSettings: typeof editSettings = {
  ...editSettings,
  handle(draft, fields, meta) {
    const { anyColour = draft.settings.anyColour } = fields;
    const jobs = anyColour === draft.settings.anyColour ? [] : [...draft.openJobs()].sort(inIdOrder);
    const packaging = fields.packaging && resolveBoughtParts(draft, fields.packaging);
    if (packaging && 'code' in packaging) return refuse(packaging);
    const result = editSettings.handle(draft, { ...fields, packaging }, meta);
    for (const job of jobs) {
      const next = followShopColourRule(draft, job);
      if (next !== job) draft.shift(next);
      if (job.stockKey === null || job.ownColourRule || job.askedColours.length > 0) continue;
      const choice = minimumsIn(draft, job.part ?? '').get(job.stockKey)?.choice;
      if (choice) edit(draft, 'jobs', job.id, { ...colouredAs(draft, job, choice), anyColour });
    }
    return result;
  },
};
