/** When a submitter's jobs will end. That depends on the whole queue, which they cannot see. */
import type { JobOutlooks } from '#shared/dispatch/order-outlook.ts';
import type { Outlook } from '#shared/dispatch/outlook.ts';
import { liveInput } from './live-input.ts';
import type { Workstation } from './workstation-interface.ts';

/**
 * The outlooks of those of `ids` that are open. An obstacle that would describe the shop's stock or printers is left out.
 * @param ids all of the submitter's jobs, since one that they have just withdrawn brings the others forward
 * @returns null if the forecast has failed
 */
export async function ownOutlooks(
  workstation: Workstation,
  ids: readonly string[],
): Promise<JobOutlooks | null> {
  const open = ids.filter((id) => workstation.shop.jobs.get(id)?.completedAt === null);
  if (open.length === 0) return { jobs: new Map(), now: liveInput(workstation).now };
  const forecast = await workstation.forecasts.forecastOf(ids);
  if (forecast === null) return null;
  const trim = ({ obstacle, ...outlook }: Outlook): Outlook => ({
    ...outlook,
    obstacle: obstacle?.code === 'blocked' || obstacle?.code === 'failedStarts' ? null : obstacle,
  });
  const jobs = new Map(
    open.flatMap((id) => {
      const outlook = forecast.jobs.get(id);
      return outlook ? [[id, trim(outlook)]] : [];
    }),
  );
  return { jobs, now: forecast.now };
}
