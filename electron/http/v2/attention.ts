/** `GET /api/v2/attention`: everything that needs a person. */
import { attentionItems } from '#shared/attention/items.ts';
import { formatHeadline, formatItem } from '#shared/attention/messages.ts';
import { attentionPlan, findLateness, type Lateness } from '#shared/attention/plan.ts';
import type { AttentionList } from '#shared/attention/response.ts';
import type { PlanInput } from '#shared/dispatch/model.ts';
import { can } from '#shared/domain/access/permissions.ts';
import type { AuthorizedWorkstation } from '../../api/authorize.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import { liveInput } from '../../api/live-input.ts';
import { translatorFor } from './errors.ts';

/** How long a forecast is reused. The Today screen follows the progress of prints at the same interval. */
const FORECAST_MS = 20_000;

type Recent = Readonly<{ basis: readonly unknown[]; at: number; late: Promise<Lateness> }>;
const recent = new WeakMap<PlanInput['shop'], Recent>();

/**
 * The inputs whose change makes a cached forecast stale. Leaves out what changes all the time while printers run:
 * progress, and the filament that is left.
 */
const basisOf = ({ shop, statuses, halt }: PlanInput): unknown[] => [
  halt,
  ...shop.jobs.values(),
  ...shop.settings.values(),
  ...[...shop.spools.values()].flatMap(({ retired, printer }) => [retired, printer]),
  ...[...shop.printers.values()].flatMap(({ id, state, fault, retired }) => [
    state,
    fault,
    retired,
    statuses.get(id)?.state,
  ]),
];

/** A forecast takes half a second in a large shop, and dashboards ask every few seconds. */
function recentlyLate(input: PlanInput): Recent['late'] {
  const known = recent.get(input.shop);
  const basis = basisOf(input);
  const at = performance.now();
  const isSame = known?.basis.length === basis.length && basis.every((one, n) => one === known.basis[n]);
  if (isSame && at - known.at < FORECAST_MS) return known.late;
  const late = runInSlices(findLateness(input));
  recent.set(input.shop, { basis, at, late });
  return late;
}

export async function readAttention(workstation: AuthorizedWorkstation): Promise<AttentionList> {
  workstation.require('shop.view');
  const late = await recentlyLate(liveInput(workstation));
  const plan = await runInSlices(attentionPlan(liveInput(workstation), late));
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
