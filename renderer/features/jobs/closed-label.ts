import { isHandedOver } from '#shared/domain/jobs/schema.ts';
import type { Job } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';

/** What a job's badge says instead of Cancelled or Done, if there is more to say. */
export function closedLabel({ t }: Translator, job: Job): string | undefined {
  if (job.approval === 'declined') return t('account.approval.declined');
  return isHandedOver(job) ? t('submitter.stages.collected') : undefined;
}
