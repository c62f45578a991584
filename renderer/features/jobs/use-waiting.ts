import type { Job } from '#shared/domain/model.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useOutlook, usePlannedPrinters } from '../dispatch/plan-store.ts';
import { type Waiting, waitingFor } from './job-status.ts';
import { freeStart } from './queue-selectors.ts';
import { useQueue } from './queue-store.ts';

/** What an open job's waiting copies wait for. */
export function useWaiting(job: Job): Waiting {
  const translator = useTranslator();
  const outlook = useOutlook(job.id);
  const planned = usePlannedPrinters(job.id);
  return useQueue((shop) => {
    const start = freeStart(translator, shop, job.id, planned);
    const place = planned?.find(({ printer }) => printer === start?.printer);
    const lacks = (place ?? planned?.[0])?.lacks;
    return waitingFor(translator, shop, job, outlook, place ? start : null, lacks, start?.printer);
  });
}
