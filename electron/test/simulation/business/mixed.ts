/** People slice several names on one plate, and hold or cancel some of them. */
import { waitingCopies } from '#shared/domain/jobs/schema.ts';
import type { State } from '#shared/domain/model.ts';
import { objectNamesOf } from '#shared/domain/parts/object-names.ts';
import { AS_DRAWN } from '#shared/domain/parts/schema.ts';
import { model } from '#shared/domain/testing/files.ts';
import { mixedFile } from '#shared/domain/testing/mixed.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { type Action, pickFrom } from './deed.ts';
import { shownItem, shownOrder } from './screen.ts';
import { designOf, dueParts, MIXED_MM, required, slotsOf, type World } from './world.ts';

/** Each name gets a model if it has none, and those of one colour are downloaded, sliced and uploaded together. */
export const sliceTogether: Action = ({ world, shop, random, step }) => {
  const waiting = world.orders
    .flatMap(slotsOf)
    .filter(
      ({ order, line, slot }) => dueParts(order, line, slot) > 0 && world.designs[slot.design]?.isPersonal,
    )
    .map((slot) => ({ ...slot, copies: shownItem(shop, slot.order, slot.line, slot.slot).item.toSlice ?? 0 }))
    .filter(({ copies }) => copies > 0)
    .sort((a, b) => a.slot.design.localeCompare(b.slot.design));
  const chosen = waiting.filter(({ line }) => line.colour === waiting[0]?.line.colour);
  const isNew = (design: string) => designOf(world, design).fileId === '';
  if (chosen.length === 0 || (chosen.length === 1 && isNew(required(chosen[0]).slot.design))) return null;
  let leftMm = MIXED_MM;
  const members = chosen.map(({ order, line, slot: { design }, copies }, position) => {
    const upload = model(`${design}.stl`);
    const mm = position === chosen.length - 1 ? leftMm : random.between(20, (MIXED_MM / chosen.length) | 0);
    const fromMm = MIXED_MM - leftMm;
    leftMm -= mm;
    const objects = objectNamesOf(
      design,
      { fileId: upload.id, meshId: upload.id, settings: AS_DRAWN, reviewed: false },
      copies,
    );
    const fill = { type: 'order.fill', id: order.id, line: line.id, fileId: upload.id } as const;
    return { design, objects, fromMm, toMm: fromMm + mm, preparation: isNew(design) ? [upload, fill] : [] };
  });
  const grams = random.between(20, 150);
  const minutes = random.between(30, 240);
  const labelled = members.flatMap(({ objects, fromMm, toMm }) =>
    objects.map((name) => ({ name, lengthMm: (toMm - fromMm) / objects.length })),
  );
  const command = mixedFile(`mixed-${step}`, labelled.toReversed(), grams, minutes * 60);
  return {
    events: [members.length > 1 ? 'names sliced together' : 'name sliced again'],
    preparation: members.flatMap(({ preparation }) => preparation),
    command,
    isFinal: true,
    happen() {
      for (const { design } of members) designOf(world, design).fileId = 'model';
      const rows = members.map(({ design, objects, fromMm, toMm }) => ({ design, objects, fromMm, toMm }));
      world.mixedPlates[command.id] = { members: rows, grams, minutes };
    },
  };
};

/** The jobs that wait for a mixed plate. */
export const jobsOn = (shop: State, fileId: string | null | undefined) =>
  [...shop.jobs.values()].filter(
    (job) => job.completedAt === null && waitingCopies(job) > 0 && job.figures.fileId === fileId,
  );

const hold: Action = ({ world, shop, random }) => {
  const job = pickFrom(
    random,
    Object.keys(world.mixedPlates).flatMap((fileId) => jobsOn(shop, fileId)),
  );
  if (!job || job.held) return null;
  return {
    events: ['member held'],
    command: { type: 'job.hold', id: job.id, held: true },
    isFinal: true,
    happen: () => undefined,
  };
};

export const release: Action = ({ shop }) => {
  const job = shop.jobs.values().find(({ held, completedAt }) => held && completedAt === null);
  if (!job) return null;
  return {
    events: ['member released'],
    command: { type: 'job.hold', id: job.id, held: false },
    isFinal: true,
    happen: () => undefined,
  };
};

/** Somebody cancels the order that started a plate, and asks to stop its prints. Another order needs this one. */
const cancelStarter: Action = ({ world, shop, random }) => {
  const print = pickFrom(
    random,
    world.prints.filter(({ place, member }) => place === 'printing' && member),
  );
  const order = world.orders.find(({ id }) => id === shop.jobs.get(print?.job)?.order);
  if (!print || !order || order.store || order.isCancelled || order.parcels.length > 0) return null;
  const isNeeded = shop.jobs
    .values()
    .some((job) => job.order !== order.id && job.coveredBy.includes(print.id));
  const running = sumBy(
    shownOrder(shop, order).items.flatMap(({ jobs }) => jobs),
    (id) => shop.jobs.get(id)?.running ?? 0,
  );
  if (!isNeeded || running > 1) return null;
  return {
    events: ['starter cancelled'],
    command: { type: 'order.cancel', id: order.id, stopPrints: true },
    isFinal: true,
    happen: () => (order.isCancelled = true),
  };
};

/** A print runs while it does in the world, and fails only if all its parts do. A waiting plate claims its filament once. */
export function* checkMixed(world: World, shop: State): Generator<string> {
  for (const [id, rows] of Map.groupBy(
    world.prints.filter(({ member }) => member),
    (row) => row.id,
  )) {
    const real = rows[0]?.place === 'printing' ? 'running' : sumBy(rows, 'goodParts') > 0 ? 'done' : 'failed';
    const shown = shop.prints.get(id)?.outcome ?? real;
    if (shown !== real) yield `wrong outcome: ${id} is ${shown}, not ${real}`;
  }
  for (const [fileId, { grams }] of Object.entries(world.mixedPlates)) {
    const jobs = jobsOn(shop, fileId);
    const claimedMg = sumBy(jobs, ({ materials }) => sumBy(materials, 'weightMg'));
    if (claimedMg > 1_000 * grams + jobs.length)
      yield `claimed twice: ${claimedMg} mg for a plate of ${grams} g`;
  }
}

export const MIXED_ACTIONS = [
  [12, sliceTogether],
  [3, hold],
  [3, release],
  [4, cancelStarter],
] as const;
