/** People start, end, clear and correct prints. */
import { waitingCopies } from '#shared/domain/jobs/schema.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { roomFor } from './bin.ts';
import { PRINTERS } from './catalogue.ts';
import { type Action, pickFrom, type Scene } from './deed.ts';
import { pileOf, put, take } from './piles.ts';
import { designOf, homeOf, type Print, required, type World } from './world.ts';

const printIn = ({ world, random }: Scene, place: Print['place']) =>
  pickFrom(
    random,
    world.prints.filter((print) => print.place === place),
  );

/** The print in a later copy of the world. */
const same = ({ prints }: World, { number }: Print) => required(prints[number - 1]);

export const start: Action = (scene) => {
  const { world, shop, random, now } = scene;
  const isFree = (id: string) =>
    world.prints.every((print) => print.printer !== id || print.place === 'cleared');
  const printer = pickFrom(random, PRINTERS.filter(isFree));
  const job = pickFrom(
    random,
    [...shop.jobs.values()].filter((listed) => listed.completedAt === null && waitingCopies(listed) > 0),
  );
  if (!printer || !job) return null;
  const isWrongColour = job.order !== null && random.chance(0.05);
  const colour = (job.materials[0]?.colour === 'Pink') === isWrongColour ? 'Black' : 'Pink';
  return {
    events: [
      'print',
      ...(job.order === null ? ['print for stock'] : []),
      ...(isWrongColour ? ['wrong colour'] : []),
    ],
    command: { type: 'job.start', id: job.id, printer, spool: `${printer}-${colour}`, anyway: true },
    happen() {
      const shown = required(shop.prints.get(shop.printer(printer).print));
      const design = required(Object.values(world.designs).find(({ fileId }) => fileId === shown.fileId));
      world.prints.push({
        id: shown.id,
        number: world.prints.length + 1,
        job: job.id,
        printer,
        design: design.id,
        colour,
        isWrongColour,
        startedAt: now,
        place: 'printing',
        goodParts: 0,
        grams: design.grams,
        minutes: design.minutes,
        prices: world.prices,
      });
    },
  };
};

/** An end that is recorded late does not make the print any longer. */
function end({ now }: Scene, print: Print, goodParts: number, grams = print.grams): void {
  const minutes = Math.min(print.minutes, (now - print.startedAt) / MINUTE_MS);
  Object.assign(print, { place: 'plate', goodParts, grams, minutes });
}

export const finish: Action = (scene) => {
  const print = printIn(scene, 'printing');
  if (!print) return null;
  const { perPlate } = designOf(scene.world, print.design);
  const badParts = scene.random.chance(0.2) ? scene.random.between(1, perPlate) : 0;
  return {
    events: [badParts > 0 ? 'bad parts' : 'good plate'],
    command: { type: 'job.finish', id: print.job, print: print.id, badParts },
    happen: () => end(scene, print, perPlate - badParts),
  };
};

const fail: Action = (scene) => {
  const print = printIn(scene, 'printing');
  if (!print) return null;
  const grams = scene.random.between(1, print.grams);
  return {
    events: ['failure'],
    command: { type: 'job.fail', id: print.job, print: print.id, usedMg: grams * 1_000 },
    happen: () => end(scene, print, 0, grams),
  };
};

/** Puts the good parts on the shelf, unless nobody can use them. */
export const clear: Action = (scene) => {
  const print = printIn(scene, 'plate');
  if (!print) return null;
  const home = homeOf(scene.world, print.design);
  const usable =
    home.isPersonal && print.isWrongColour ? 0 : Math.min(print.goodParts, roomFor(scene.world, home));
  const { goodParts } = print;
  return {
    events: ['plate cleared', ...(usable < print.goodParts ? ['spares discarded'] : [])],
    command: { type: 'printer.clear', id: print.printer },
    happen() {
      print.place = 'cleared';
      put(home.shelf, pileOf(usable, print.colour, print.number));
    },
    // An archived print never returns to its plate.
    get isFinal() {
      return !scene.shop.prints.has(print.id);
    },
    isReversible: (later) =>
      same(later, print).goodParts === goodParts && piecesAtHand(later, same(later, print)) === goodParts,
    reverse(later) {
      takePieces(later, print, goodParts);
      same(later, print).place = 'plate';
    },
  };
};

/** How many of a print's pieces a person can lay hands on. */
function piecesAtHand(world: World, print: Print): number {
  const { shelf, isPersonal } = homeOf(world, print.design);
  if (print.place !== 'cleared') return print.goodParts;
  const own = shelf.prints.filter((number) => number === print.number).length;
  return isPersonal ? 0 : Math.min(own, shelf.colours[print.colour], print.goodParts);
}

function takePieces(world: World, { design, colour, number }: Print, count: number): void {
  take(homeOf(world, design).shelf, count, colour, pileOf(count, colour, number).prints);
}

function discard(world: World, print: Print, count: number): void {
  print.goodParts -= count;
  if (print.place === 'cleared') takePieces(world, print, count);
}

function salvage(world: World, print: Print, count: number): void {
  print.goodParts += count;
  if (print.place === 'cleared')
    put(homeOf(world, print.design).shelf, pileOf(count, print.colour, print.number));
}

const rejectOfPrint: Action = ({ world, random }) => {
  const print = pickFrom(
    random,
    world.prints.filter((listed) => piecesAtHand(world, listed) > 0),
  );
  if (!print) return null;
  const parts = random.between(1, piecesAtHand(world, print));
  return {
    events: ['parts of a print rejected'],
    command: { type: 'job.reject', id: print.job, print: print.id, parts, reason: 'Warped' },
    mayBeRefused: ['partsShipped', 'archived', 'jobEnded'],
    happen: () => discard(world, print, parts),
    reverse: (later) => salvage(later, same(later, print), parts),
  };
};

const findPrintBad: Action = ({ world, random }) => {
  const print = pickFrom(
    random,
    world.prints.filter((listed) => listed.goodParts > 0 && piecesAtHand(world, listed) === listed.goodParts),
  );
  if (!print) return null;
  return {
    events: ['print found bad'],
    command: { type: 'print.correct', id: print.id, outcome: 'failed' },
    happen: () => discard(world, print, print.goodParts),
  };
};

const findPrintGood: Action = ({ world, random }) => {
  const print = pickFrom(
    random,
    world.prints.filter(
      ({ place, goodParts, isWrongColour }) => place !== 'printing' && goodParts === 0 && !isWrongColour,
    ),
  );
  if (!print) return null;
  return {
    events: ['print found good'],
    command: { type: 'print.correct', id: print.id, outcome: 'done' },
    happen: () => salvage(world, print, designOf(world, print.design).perPlate),
  };
};

const correctFigures: Action = (scene) => {
  const { random, shop } = scene;
  const print = printIn(scene, random.chance(0.8) ? 'cleared' : 'plate');
  if (!print) return null;
  const { grams = print.grams, minutes = print.minutes } = random.pick([
    { grams: random.between(1, 600) },
    { minutes: random.between(2, 600) },
  ]);
  return {
    events: [
      grams === print.grams ? 'hours corrected' : 'grams corrected',
      ...(shop.prints.has(print.id) ? [] : ['archived print corrected']),
    ],
    command: {
      type: 'print.correct',
      id: print.id,
      ...(grams === print.grams ? { durationSeconds: minutes * 60 } : { usage: [{ usedMg: grams * 1_000 }] }),
    },
    kind: 'correction',
    happen: () => Object.assign(print, { grams, minutes }),
  };
};

export const PRINT_ACTIONS = [
  [22, start],
  [18, finish],
  [4, fail],
  [22, clear],
  [2, rejectOfPrint],
  [1, findPrintBad],
  [1, findPrintGood],
  [2, correctFigures],
] as const;
