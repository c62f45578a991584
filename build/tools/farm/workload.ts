/** A busy week in a print service. It was fixed before the planner was written: do not adjust it to improve a result. */
import { Random } from '#electron/cluster/raft/testing/random.ts';
import type { CommandInput, InternalCommand } from '#shared/domain/commands.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { file, fileId, plate } from '#shared/domain/testing/files.ts';
import { printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';

export const MONDAY = Date.UTC(2030, 0, 7);
export const END = MONDAY + 7 * DAY_MS;
export const OPENS = 8 * HOUR_MS;
export const CLOSES = 18 * HOUR_MS;

/** `bed` and `time` are the parts on a plate and the time for each, relative to an MK4S. */
const MODELS = {
  MK4S: { maker: 'Prusa', slots: 1, bed: 1, time: 1 },
  P1S: { maker: 'Bambu Lab', slots: 4, bed: 1.25, time: 0.85 },
  MINI: { maker: 'Prusa', slots: 1, bed: 0.6, time: 1.4 },
  XL: { maker: 'Prusa', slots: 2, bed: 2.5, time: 1.1 },
  K1C: { maker: 'Creality', slots: 1, bed: 0.9, time: 0.9 },
  COREONE: { maker: 'Prusa', slots: 1, bed: 1.05, time: 0.95 },
};
type ModelName = keyof typeof MODELS;
type Fleet = Readonly<Partial<Record<ModelName, number>>>;
/** Printers per model. Without `models`, orders are sliced for the models in the same proportion. */
const FLEET = { MK4S: 8, P1S: 6, MINI: 4, XL: 2 };
/** With `models`, this share of the parts was first sliced for the MK4S, of which there are the most. */
const MAIN_MODEL_SHARE = 0.7;
/** With `models`, percent of parts by how many fit on an MK4S. */
const PER_PLATE = { 1: 25, 2: 20, 4: 25, 6: 15, 12: 15 };
/** Percent of orders. */
const FILAMENTS = {
  'PLA Black': 26,
  'PLA White': 18,
  'PLA Grey': 10,
  'PLA Red': 6,
  'PLA Blue': 6,
  'PLA Green': 4,
  'PETG Black': 14,
  'PETG White': 6,
  'PETG Orange': 4,
  'ASA Black': 4,
  'TPU Black': 2,
};
const COPIES = { 1: 50, 2: 20, 3: 10, 4: 10, 6: 6, 12: 4 };
/** About 2,400 print hours, which would keep every printer busy around the clock from Monday to Friday. */
const ORDERS = 200;
const BACKLOG_SHARE = 0.4;
const FAILURE_RATE = 0.04;
/** Each orders 2,000 to 2,500 hours. */
export const PRINT_LENGTHS = {
  default: { medianHours: 3.5, minHours: 0.4, maxHours: 30, copies: 1, jobs: ORDERS },
  short: { medianHours: 1, minHours: 0.15, maxHours: 9, copies: 3, jobs: ORDERS },
  long: { medianHours: 10, minHours: 2, maxHours: 38, copies: 1, jobs: 80 },
};
/** Percent of orders by their number of files. */
const LINES = { 1: 30, 2: 30, 3: 25, 4: 15 };
/** Every printer pushes its parts off with a snippet. Parts grow by 10 mm an hour, so those over 15 hours are too tall. */
const SELF_CLEARING = {
  selfClearing: true,
  clears: 'plate',
  ejectSnippet: 'EJECT',
  maxEjectHeightMm: 150,
  maxCycles: 20,
} as const;
const heightMm = (hours: number) => Math.min(170, Math.ceil(10 * hours));

export type Input = CommandInput | InternalCommand;
/** A part, and how many are wanted of it. */
export type Line = Readonly<{
  /** The hours that each of its plates takes, by file. */
  plates: ReadonlyMap<string, number>;
  quantity: number;
  hours: number;
  /** How its nth print really goes, whichever policy starts it. */
  run: (n: number, hours: number) => Readonly<{ ms: number; progress: number }>;
}>;
export type Order = Readonly<{
  at: number;
  dueAt: number | null;
  commands: readonly Input[];
  lines: readonly Line[];
}>;
export type Workload = Readonly<{ setup: readonly Input[]; orders: readonly Order[] }>;

export type Variation = Readonly<{
  /** Multiplies the printers and the stock. */
  scale?: number;
  jobs?: number;
  lengths?: keyof typeof PRINT_LENGTHS;
  selfClearing?: boolean;
  /** The same files arrive through `order.create`, several at a time. */
  multiPart?: boolean;
  /** With `multiPart`, plates hold several parts, and each part has a plate for one model or for all of them. */
  models?: 'one' | 'all' | undefined;
  fleet?: Fleet;
}>;

export function createWorkload(seed: number, variation: Variation = {}): Workload {
  const random = new Random(seed);
  const setup = [...setUpShop(random, variation)];
  const length = variation.jobs ?? PRINT_LENGTHS[variation.lengths ?? 'default'].jobs;
  const requests = Array.from({ length }, (_, n) => createRequest(random, `J${n}`, variation));
  const sliced = variation.models ? requests.map((request) => asPart(random, request, variation)) : requests;
  const orders = variation.multiPart ? [...combine(random, sliced)] : sliced.map(asJob);
  return { setup, orders: orders.sort((a, b) => a.at - b.at) };
}

const modelsOf = (fleet: Fleet) => Object.keys(fleet) as ModelName[];

function productOf(name: string) {
  const [material = '', colour = ''] = name.split(' ');
  return { material, colour };
}

function* setUpShop(random: Random, { scale = 1, selfClearing, fleet = FLEET }: Variation): Generator<Input> {
  yield { type: 'settings.edit', staffedHours: [{ days: [1, 2, 3, 4, 5], from: '08:00', to: '18:00' }] };
  for (const model of modelsOf(fleet))
    for (let n = 0; n < (fleet[model] ?? 0) * scale; n++) {
      const id = `${model}-${n}`;
      const { maker, slots } = MODELS[model];
      yield printer(id, {
        maker,
        model,
        slots,
        autoDispatch: true,
        ...(selfClearing && SELF_CLEARING),
      });
      yield connect(id);
      for (let slot = 1; slot <= slots; slot++) {
        const remainingMg = random.between(100, 1_000) * 1_000;
        yield spool(`${id}-${slot}`, { remainingMg }, productOf(random.weighted(FILAMENTS)));
        yield { type: 'spool.move', id: `${id}-${slot}`, printer: id, slot };
      }
    }
  for (const [name, share] of Object.entries(FILAMENTS))
    for (let n = 0; n < (share + 4) * scale; n++)
      yield spool(`${name.replace(' ', '-')}-${n}`, {}, productOf(name));
}

type Request = ReturnType<typeof createRequest>;

function createRequest(random: Random, id: string, { lengths = 'default', selfClearing }: Variation) {
  const { medianHours, minHours, maxHours, copies: factor } = PRINT_LENGTHS[lengths];
  const day = random.chance(BACKLOG_SHARE) ? null : random.int(5);
  const midnight = MONDAY + (day ?? 0) * DAY_MS;
  const at = day === null ? MONDAY : midnight + random.between(OPENS, CLOSES);
  // Log-normal, and by default one plate in eight takes over 10 hours.
  const normal = Math.sqrt(-2 * Math.log(1 - random.next())) * Math.cos(2 * Math.PI * random.next());
  const hours = Math.min(maxHours, Math.max(minHours, medianHours * Math.exp(0.9 * normal)));
  const weightMg = Math.round(hours * random.between(10, 25)) * 1_000;
  const { material, colour } = productOf(random.weighted(FILAMENTS));
  const size = selfClearing && { scan: { heightMm: heightMm(hours), repeats: 1 } };
  const slice = (name: string, printerModel: string, plateHours: number, plateMg: number) => {
    const filaments = [{ tool: 0, material, colourHex: null, weightMg: plateMg, lengthMm: null }];
    const plates = [plate({ estimateSeconds: Math.round(plateHours * 3_600), filaments, ...size })];
    return file(name, { printerModel, plates });
  };
  const runSeed = random.int(2 ** 30);
  const uploads: Input[] = [slice(id, random.weighted(FLEET), hours, weightMg)];
  const wanted = { material, weightMg, ...(random.chance(0.85) && { colour }) };
  const copies = factor * Number(random.weighted<string>(COPIES));
  const priority = Number(random.chance(0.05));
  const dueAt = random.chance(0.6) ? midnight + random.between(2, 8) * DAY_MS + CLOSES : null;
  const line: Line = {
    plates: new Map([[fileId(id), hours]]),
    quantity: copies,
    hours: copies * hours,
    run(n, plateHours) {
      const luck = new Random(runSeed + n);
      const progress = luck.chance(FAILURE_RATE) ? luck.next() : 1;
      return { ms: Math.round(plateHours * HOUR_MS * (0.95 + 0.15 * luck.next()) * progress), progress };
    },
  };
  return { id, at, hours, slice, uploads, wanted, copies, priority, dueAt, line };
}

/** Takes the request's plate for that of an MK4S. It draws the same numbers for `one` as for `all`. */
function asPart(
  random: Random,
  request: Request,
  { models, fleet = FLEET, lengths = 'default' }: Variation,
): Request {
  const { id, hours, copies, wanted } = request;
  const perPlate = Number(random.weighted<string>(PER_PLATE));
  const quantity = copies * perPlate - random.int(perPlate);
  const { MK4S, ...others } = fleet;
  const first = random.chance(MAIN_MODEL_SHARE) ? 'MK4S' : (random.weighted<string>(others) as ModelName);
  const rest = models === 'all' ? modelsOf(fleet).filter((model) => model !== first) : [];
  const plates = [first, ...rest].map((model) => {
    const { bed, time } = MODELS[model];
    const partHours = (time * hours) / perPlate;
    const mostParts = Math.floor(PRINT_LENGTHS[lengths].maxHours / partHours);
    const parts = Math.max(1, Math.min(mostParts, Math.round(bed * perPlate)));
    const weightMg = Math.round((parts * wanted.weightMg) / perPlate);
    const upload = request.slice(`${id}-${model}`, model, parts * partHours, weightMg);
    return { upload, parts, hours: parts * partHours };
  });
  const part: Input = {
    type: 'part.create',
    name: id,
    plates: plates.map(({ upload, parts }) => ({ fileId: upload.id, quantity: parts })),
  };
  const line: Line = {
    ...request.line,
    plates: new Map(plates.map((sliced) => [sliced.upload.id, sliced.hours])),
    quantity,
    hours: (quantity * hours) / perPlate,
  };
  return { ...request, uploads: [...plates.map(({ upload }) => upload), part], line };
}

const firstFile = ({ plates }: Line) => [...plates.keys()][0];

function asJob({ id, at, uploads, wanted, copies, priority, dueAt, line }: Request): Order {
  const materials = [{ tool: 0, ...wanted, ...(wanted.colour && { colourRequired: true }) }];
  const job: Input = { type: 'job.create', id, fileId: firstFile(line), materials, copies, priority, dueAt };
  return { at, dueAt, commands: [...uploads, job], lines: [line] };
}

/** Each order has the dates and priority of its first file. */
function* combine(random: Random, requests: Request[]): Generator<Order> {
  for (let first; (first = requests[0]);) {
    const { id, at, dueAt, priority } = first;
    const parts = requests.splice(0, Number(random.weighted<string>(LINES)));
    const lines = parts.map(({ line, wanted: { material, colour } }) => ({
      fileId: firstFile(line),
      quantity: line.quantity,
      material,
      colour,
    }));
    const order: Input = { type: 'order.create', customer: id, dueAt, priority, lines };
    yield {
      at,
      dueAt,
      commands: [...parts.flatMap(({ uploads }) => uploads), order],
      lines: parts.map(({ line }) => line),
    };
  }
}
