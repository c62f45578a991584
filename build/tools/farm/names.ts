/** Plays a seller of name tags through the real rules and planner. Names arrive at any hour, and are due two days later. */
import { Random } from '#electron/cluster/raft/testing/random.ts';
import { firstRound, planAgenda } from '#shared/dispatch/simulation.ts';
import { objectNamesOf } from '#shared/domain/parts/object-names.ts';
import { type Task, tasksOf } from '#shared/domain/slicing/tasks.ts';
import { drain } from '#shared/domain/steps.ts';
import { connect, reportsOf } from '#shared/domain/testing/connected.ts';
import { fileId, model, slicerReport } from '#shared/domain/testing/files.ts';
import { mixedFile } from '#shared/domain/testing/mixed.ts';
import { plateFile } from '#shared/domain/testing/parts.ts';
import { printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { ofTask } from '#shared/domain/testing/slicing.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { Farm } from './farm.ts';
import { planInput } from './planner.ts';
import { CLOSES, MONDAY, OPENS } from './workload.ts';

const COLOURS = { Black: 40, White: 25, Pink: 20, Blue: 15 };
const DAYS = 5;
const TAG_SECONDS = 420;
const TAG_GRAMS = 4;

type NamesResult = Record<'orders' | 'plates' | 'lateOrders', number>;
type NameShop = Readonly<{
  namesPerDay: number;
  /** How often somebody clears the plates, from 8 to 18. */
  visitMinutes: number;
  /** Whether the slicer answers requests for mixed plates. */
  mixes: boolean;
}>;

/** One printer holds all four colours. */
function openShop(): Farm {
  const farm = new Farm();
  const staffedHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: '08:00', to: '18:00' }];
  const profile = plateFile('profile', { model: 'P1S' });
  farm.do({ type: 'settings.edit', staffedHours }, profile, {
    type: 'file.edit',
    id: profile.id,
    profile: 'automatic',
  });
  farm.do(printer('P', { maker: 'Bambu Lab', model: 'P1S', slots: 4, autoDispatch: true }), connect('P'));
  for (const [slot, colour] of Object.keys(COLOURS).entries()) {
    farm.do(spool(colour, { totalMg: 5e7, remainingMg: 5e7 }, { colour }));
    farm.load(colour, 'P', slot + 1);
  }
  farm.do(slicerReport('2.9.2'));
  return farm;
}

function slice(farm: Farm, task: Task, mixes: boolean): void {
  const claim = { ...ofTask(task), ...(task.members && ({ isMix: true } as const)) };
  const name = `${task.part.id}-${task.members?.length}-${farm.now.toString(36)}`;
  farm.do({ type: 'slice.claim', ...claim, percent: 0, replaces: null });
  if (task.members === undefined) {
    const file = plateFile(name, { model: 'P1S', seconds: TAG_SECONDS, grams: TAG_GRAMS });
    return farm.do({
      type: 'slice.finish',
      ...claim,
      file,
      quantity: 1,
      isFull: false,
      area: null,
      warnings: [],
    });
  }
  if (!mixes) return farm.do({ type: 'slice.fail', ...claim, problem: { code: 'failed', detail: '' } });
  const objects = task.members
    .flatMap(({ part }) => objectNamesOf(part.id, part.model, 1))
    .map((own) => ({ name: own }));
  const file = mixedFile(name, objects, TAG_GRAMS * objects.length, TAG_SECONDS * objects.length);
  farm.do({
    type: 'mix.finish',
    ...claim,
    file: { ...file, metadata: { ...file.metadata, printerModel: 'P1S' } },
  });
}

/** It goes on until the last order is ready. */
export function playNames(seed: number, { namesPerDay, visitMinutes, mixes }: NameShop): NamesResult {
  const random = new Random(seed);
  const farm = openShop();
  const { shop } = farm;
  const arrivals = Array.from({ length: DAYS * namesPerDay }, () => MONDAY + random.int(DAYS * DAY_MS)).sort(
    (a, b) => a - b,
  );
  const result = { orders: 0, plates: 0, lateOrders: 0 };
  let endsAt = Infinity;
  function sliceAll(): void {
    for (let [task] = tasksOf(shop); task !== undefined; [task] = tasksOf(shop)) slice(farm, task, mixes);
  }
  function visit(): void {
    if (endsAt <= farm.now) farm.do(reportsOf(shop, 'P').end('done', { endedAt: endsAt, progress: 1 }));
    if (farm.idle().length === 0) return;
    endsAt = Infinity;
    farm.clearPlates();
    for (const { id, dueAt } of [...shop.orders.values()].filter((order) => order.state === 'ready')) {
      result.lateOrders += Number(farm.now > (dueAt ?? Infinity));
      farm.do({ type: 'order.deliver', id });
    }
    for (const mix of drain(planAgenda(planInput(farm))).mixes) farm.do({ type: 'mix.request', ...mix });
    sliceAll();
    for (const { job: id, ...start } of drain(firstRound(planInput(farm))).starts) {
      farm.do({ type: 'job.dispatch', id, ...start });
      farm.do(reportsOf(shop, 'P').advance('starting'));
      endsAt = farm.now + 1_000 * (shop.prints.get(shop.printers.get('P')?.print)?.estimateSeconds ?? 0);
      result.plates += 1;
    }
  }
  const isBusy = () =>
    result.orders < arrivals.length || shop.orders.values().some(({ state }) => state === 'open');
  for (let midnight = MONDAY; isBusy(); midnight += DAY_MS) {
    if (midnight > MONDAY + 10 * DAYS * DAY_MS) throw new Error('an order never became ready');
    for (farm.now = midnight + OPENS; farm.now < midnight + CLOSES; farm.now += visitMinutes * MINUTE_MS) {
      for (const at of arrivals.slice(result.orders).filter((arrival) => arrival <= farm.now)) {
        const name = `name-${result.orders++}`;
        const lines = [
          { fileId: fileId(name), quantity: 1, material: 'PLA', colour: random.weighted<string>(COLOURS) },
        ];
        farm.do(model(name, [70, 22, 3]), {
          type: 'order.create',
          customer: name,
          dueAt: at + 48 * HOUR_MS,
          lines,
        });
      }
      sliceAll();
      visit();
    }
  }
  return result;
}
