/** People start, end, clear and correct prints. */
import { waitingCopies } from '#shared/domain/jobs/schema.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { roomFor } from './bin.ts';
import { PRINTERS } from './catalogue.ts';
import { type Action, type Deed, pickFrom, type Scene } from './deed.ts';
import { pileOf, put, take } from './piles.ts';
import { homeOf, type Print, required, type World } from './world.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { jobsOn } from './mixed.ts';

const printIn = ({ world, random }: Scene, place: Print['place']) =>
  pickFrom(
    random,
    world.prints.filter((print) => print.place === place),
  );

/** The print in a later copy of the world. */
const same = ({ prints }: World, { number }: Print) => required(prints[number - 1]);

/** All that is on the plate of a print. */
const rowsOf = ({ prints }: World, { id }: Print) => prints.filter((row) => row.id === id);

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
  const command = {
    type: 'job.start',
    id: job.id,
    printer,
    spool: `${printer}-${colour}`,
    anyway: true,
  } as const;
  const { fileId } = job.figures;
  const mixed = world.mixedPlates[fileId ?? ''];
  const isOnPrinter = world.prints.some(
    ({ member, place, goodParts }) =>
      mixed?.members.some(({ objects }) => objects.join() === member?.objects.join()) &&
      (place === 'printing' || (place === 'plate' && goodParts > 0)),
  );
  if (job.held || (mixed && !isOnPrinter && jobsOn(shop, fileId).some(({ held }) => held)))
    return { events: ['refused: starting a held member'], command, mayBeRefused: ['held', 'doesNotFit'] };
  return {
    mayBeRefused: isOnPrinter ? ['doesNotFit'] : [],
    events: [
      ...((mixed?.members.length ?? 0) > 1 ? ['mixed print'] : []),
      'print',
      ...(job.order === null ? ['print for stock'] : []),
      ...(isWrongColour ? ['wrong colour'] : []),
    ],
    command,
    happen() {
      const shown = required(shop.prints.get(shop.printer(printer).print));
      const design = Object.values(world.designs).find((listed) => listed.fileId === shown.fileId);
      const plate = world.mixedPlates[shown.fileId ?? ''];
      const { grams, minutes } = required(plate ?? design);
      const rows = plate?.members.map((member) => ({
        design: member.design,
        pieces: member.objects.length,
        member,
      })) ?? [{ design: required(design).id, pieces: required(design).perPlate }];
      for (const row of rows)
        world.prints.push({
          id: shown.id,
          number: world.prints.length + 1,
          job: job.id,
          printer,
          ...row,
          colour,
          isWrongColour,
          startedAt: now,
          place: 'printing',
          goodParts: 0,
          grams,
          minutes,
          prices: world.prices,
        });
    },
  };
};

/** An end that is recorded late does not make the print any longer. */
function end({ world, now }: Scene, print: Print, badParts: number, grams = print.grams): void {
  const minutes = Math.min(print.minutes, (now - print.startedAt) / MINUTE_MS);
  for (const row of rowsOf(world, print))
    Object.assign(row, { place: 'plate', goodParts: Math.max(0, row.pieces - badParts), grams, minutes });
}

export const finish: Action = (scene) => {
  const print = printIn(scene, 'printing');
  if (!print) return null;
  const badParts = !print.member && scene.random.chance(0.2) ? scene.random.between(1, print.pieces) : 0;
  return {
    events: [badParts > 0 ? 'bad parts' : 'good plate'],
    command: { type: 'job.finish', id: print.job, print: print.id, badParts },
    happen: () => end(scene, print, badParts),
  };
};

const fail: Action = (scene) => {
  const print = printIn(scene, 'printing');
  if (!print) return null;
  const grams = scene.random.between(1, print.grams);
  return {
    events: ['failure'],
    command: { type: 'job.fail', id: print.job, print: print.id, usedMg: grams * 1_000 },
    happen: () => end(scene, print, Infinity, grams),
  };
};

/** Puts the good parts on the shelf, unless nobody can use them. */
export const clear: Action = (scene) => {
  const print = printIn(scene, 'plate');
  if (!print) return null;
  const rows = rowsOf(scene.world, print).map((row) => {
    const { goodParts, isWrongColour } = row;
    const home = homeOf(scene.world, row.design);
    const usable = home.isPersonal && isWrongColour ? 0 : Math.min(goodParts, roomFor(scene.world, home));
    return { row, home, goodParts, usable };
  });
  return {
    events: [
      'plate cleared',
      ...(rows.some(({ usable, goodParts }) => usable < goodParts) ? ['spares discarded'] : []),
    ],
    command: { type: 'printer.clear', id: print.printer },
    happen() {
      for (const { row, home, usable } of rows) {
        row.place = 'cleared';
        put(home.shelf, pileOf(usable, row.colour, row.number));
      }
    },
    // An archived print never returns to its plate.
    get isFinal() {
      return !scene.shop.prints.has(print.id);
    },
    isReversible: (later) =>
      rows.every(
        ({ row, goodParts }) =>
          same(later, row).goodParts === goodParts && piecesAtHand(later, same(later, row)) === goodParts,
      ),
    reverse(later) {
      for (const { row, goodParts } of rows) {
        takePieces(later, row, goodParts);
        same(later, row).place = 'plate';
      }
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

const rejectOfPrint = ({ world, random }: Scene, among = world.prints): Deed | null => {
  const print = pickFrom(
    random,
    among.filter((listed) => piecesAtHand(world, listed) > 0),
  );
  if (!print) return null;
  const parts = random.between(1, piecesAtHand(world, print));
  const objects = print.member?.objects.slice(print.goodParts - parts, print.goodParts);
  return {
    events: [objects ? 'object rejected' : 'parts of a print rejected'],
    command: {
      type: 'job.reject',
      id: print.job,
      print: print.id,
      ...(objects ? { objects } : { parts }),
      reason: 'Warped',
    },
    mayBeRefused: ['partsShipped', 'archived', 'jobEnded'],
    happen: () => discard(world, print, parts),
    reverse: (later) => salvage(later, same(later, print), parts),
  };
};

/** Whoever clears a mixed plate looks at each name. */
const tapBadObject: Action = (scene) => {
  const prints = scene.world.prints.filter(({ member, place }) => member && place === 'plate');
  return prints.length > 0 ? rejectOfPrint(scene, prints) : null;
};

const findPrintBad: Action = ({ world, random }) => {
  const print = pickFrom(
    random,
    world.prints.filter(
      (listed) =>
        listed.goodParts > 0 &&
        rowsOf(world, listed).every((row) => piecesAtHand(world, row) === row.goodParts),
    ),
  );
  if (!print) return null;
  return {
    events: ['print found bad'],
    command: { type: 'print.correct', id: print.id, outcome: 'failed' },
    happen: () => rowsOf(world, print).forEach((row) => discard(world, row, row.goodParts)),
  };
};

const findPrintGood: Action = ({ world, random }) => {
  const print = pickFrom(
    random,
    world.prints.filter(
      (listed) =>
        listed.place !== 'printing' &&
        !listed.isWrongColour &&
        sumBy(rowsOf(world, listed), 'goodParts') === 0,
    ),
  );
  if (!print) return null;
  return {
    events: ['print found good'],
    command: { type: 'print.correct', id: print.id, outcome: 'done' },
    happen: () => rowsOf(world, print).forEach((row) => salvage(world, row, row.pieces)),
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
    happen: () => rowsOf(scene.world, print).forEach((row) => Object.assign(row, { grams, minutes })),
  };
};

export const PRINT_ACTIONS = [
  [22, start],
  [18, finish],
  [4, fail],
  [22, clear],
  [2, rejectOfPrint],
  [8, tapBadObject],
  [1, findPrintBad],
  [1, findPrintGood],
  [2, correctFigures],
] as const;
