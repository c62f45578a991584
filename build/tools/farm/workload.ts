/** A busy week in a print service. It was fixed before the planner was written: do not adjust it to improve a result. */
import { Random } from '../../../electron/cluster/raft/testing/random.ts';
import type { CommandInput, InternalCommand } from '../../../shared/domain/commands.ts';
import { connect } from '../../../shared/domain/testing/connected.ts';
import { file, fileId, plate } from '../../../shared/domain/testing/files.ts';
import { printer, spool } from '../../../shared/domain/testing/shop-fixture.ts';

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;
export const MONDAY = Date.UTC(2030, 0, 7);
export const [OPENS, CLOSES] = [8 * HOUR, 18 * HOUR];

/** Printers per model. Orders are sliced for the models in the same proportion. */
const FLEET = { MK4S: 8, P1S: 6, MINI: 4, XL: 2 };
const SLOTS = { MK4S: 1, P1S: 4, MINI: 1, XL: 2 };
/** Percent of orders. */
const FILAMENTS = {
  ...{ 'PLA Black': 26, 'PLA White': 18, 'PLA Grey': 10, 'PLA Red': 6, 'PLA Blue': 6, 'PLA Green': 4 },
  ...{ 'PETG Black': 14, 'PETG White': 6, 'PETG Orange': 4, 'ASA Black': 4, 'TPU Black': 2 },
};
const COPIES = { 1: 50, 2: 20, 3: 10, 4: 10, 6: 6, 12: 4 };
/** About 2,400 print hours, which would keep every printer busy around the clock from Monday to Friday. */
const ORDERS = 200;
const BACKLOG_SHARE = 0.4;
const FAILURE_RATE = 0.04;

export type Input = CommandInput | InternalCommand;
export type Order = Readonly<{
  id: string;
  at: number;
  commands: readonly Input[];
  /** How the job's nth print really goes, whichever policy starts it. */
  run: (n: number) => Readonly<{ ms: number; progress: number }>;
}>;
export type Workload = Readonly<{ setup: readonly Input[]; orders: readonly Order[] }>;

/** @param scale multiplies the printers and the stock */
export function createWorkload(seed: number, scale = 1, orders = ORDERS): Workload {
  const random = new Random(seed);
  return {
    setup: [...setUpShop(random, scale)],
    orders: Array.from({ length: orders }, (_, n) => createOrder(random, `J${n}`)).sort(
      (a, b) => a.at - b.at,
    ),
  };
}

function productOf(name: string) {
  const [material = '', colour = ''] = name.split(' ');
  return { material, colour };
}

function* setUpShop(random: Random, scale: number): Generator<Input> {
  yield { type: 'settings.edit', staffedHours: [{ days: [1, 2, 3, 4, 5], from: '08:00', to: '18:00' }] };
  for (const model of Object.keys(FLEET) as (keyof typeof FLEET)[])
    for (let n = 0; n < FLEET[model] * scale; n++) {
      const id = `${model}-${n}`;
      yield printer(id, {
        maker: model === 'P1S' ? 'Bambu Lab' : 'Prusa',
        model,
        slots: SLOTS[model],
        autoDispatch: true,
      });
      yield connect(id);
      for (let slot = 1; slot <= SLOTS[model]; slot++) {
        const remainingMg = random.between(100, 1_000) * 1_000;
        yield spool(`${id}-${slot}`, { remainingMg }, productOf(random.weighted(FILAMENTS)));
        yield { type: 'spool.move', id: `${id}-${slot}`, printer: id, slot };
      }
    }
  for (const [name, share] of Object.entries(FILAMENTS))
    for (let n = 0; n < (share + 4) * scale; n++)
      yield spool(`${name.replace(' ', '-')}-${n}`, {}, productOf(name));
}

function createOrder(random: Random, id: string): Order {
  const day = random.chance(BACKLOG_SHARE) ? null : random.int(5);
  const midnight = MONDAY + (day ?? 0) * DAY;
  const at = day === null ? MONDAY : midnight + random.between(OPENS, CLOSES);
  // Log-normal, with a median of 3.5 hours. One plate in eight takes over 10.
  const normal = Math.sqrt(-2 * Math.log(1 - random.next())) * Math.cos(2 * Math.PI * random.next());
  const hours = Math.min(30, Math.max(0.4, 3.5 * Math.exp(0.9 * normal)));
  const weightMg = Math.round(hours * random.between(10, 25)) * 1_000;
  const { material, colour } = productOf(random.weighted(FILAMENTS));
  const filaments = [{ tool: 0, material, colourHex: null, weightMg, lengthMm: null }];
  const plates = [plate({ estimateSeconds: Math.round(hours * 3_600), filaments })];
  const runSeed = random.int(2 ** 30);
  return {
    id,
    at,
    commands: [
      file(id, { printerModel: random.weighted(FLEET), plates }),
      {
        type: 'job.create',
        id,
        fileId: fileId(id),
        materials: [
          { tool: 0, material, weightMg, ...(random.chance(0.85) && { colour, colourRequired: true }) },
        ],
        copies: Number(random.weighted<string>(COPIES)),
        priority: Number(random.chance(0.05)),
        dueAt: random.chance(0.6) ? midnight + random.between(2, 8) * DAY + CLOSES : null,
      },
    ],
    run(n) {
      const luck = new Random(runSeed + n);
      const progress = luck.chance(FAILURE_RATE) ? luck.next() : 1;
      return { ms: Math.round(hours * HOUR * (0.95 + 0.15 * luck.next()) * progress), progress };
    },
  };
}
