/** When a submitter's jobs will end. That depends on the whole queue, which they cannot see. */
import { type Forecast, forecast } from '#shared/dispatch/forecast.ts';
import type { Outlook } from '#shared/dispatch/outlook.ts';
import type { Job, State } from '#shared/domain/model.ts';
import { runInSlices } from './clients/time-slices.ts';
import { liveInput, type LiveSource } from './live-input.ts';

/** A forecast takes half a second in a large shop, so a class shares one for this long. */
const SHARED_MS = 20_000;

type Shared = Readonly<{ at: number; basis: ReadonlySet<Job>; result: Promise<Forecast> }>;
const shared = new WeakMap<State, Shared>();

function recentForecast(workstation: LiveSource, jobs: readonly Job[]): Promise<Forecast> {
  const at = performance.now();
  const known = shared.get(workstation.shop);
  if (known && at - known.at < SHARED_MS && jobs.every((job) => known.basis.has(job))) return known.result;
  const { statuses, ...input } = liveInput(workstation);
  const shop = input.shop.readSnapshot();
  const result = runInSlices(forecast({ ...input, shop, statuses: new Map(statuses) })).finally(() =>
    shop.end(),
  );
  shared.set(workstation.shop, { at, basis: new Set(shop.jobs.values()), result });
  return result;
}

/** The outlooks of those of `ids` that are open. An obstacle that would describe the shop's stock or printers is left out. */
export async function ownOutlooks(workstation: LiveSource, ids: Iterable<string>): Promise<Forecast['jobs']> {
  const open = [...ids]
    .flatMap((id) => workstation.shop.jobs.get(id) ?? [])
    .filter(({ completedAt }) => completedAt === null);
  if (open.length === 0) return new Map();
  const { jobs } = await recentForecast(workstation, open);
  const trim = ({ obstacle, ...outlook }: Outlook): Outlook => ({
    ...outlook,
    obstacle: obstacle?.code === 'blocked' || obstacle?.code === 'failedStarts' ? null : obstacle,
  });
  return new Map(
    open.flatMap(({ id }) => {
      const outlook = jobs.get(id);
      return outlook ? [[id, trim(outlook)]] : [];
    }),
  );
}
