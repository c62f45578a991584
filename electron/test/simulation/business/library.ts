/** People change designs, merge duplicates and count the shelves. */
import { partOfFiles } from '#shared/domain/testing/parts.ts';
import { pardon } from './bin.ts';
import { drawDesign } from './catalogue.ts';
import { type Action, pickFrom } from './deed.ts';
import { currentDesigns } from './ordering.ts';
import { COLOURS, move, pileOf, put, take } from './piles.ts';
import { countIn } from './screen.ts';
import { addDesign, designOf, homeOf, type World } from './world.ts';

const MAX_DESIGNS = 5;

const revise: Action = ({ world, random, step }) => {
  const old = random.pick(currentDesigns(world));
  const { upload, design } = drawDesign(random, `version-${step}`);
  const oldPartsGood = random.chance(0.5);
  return {
    events: [oldPartsGood ? 'new version' : 'version condemned'],
    preparation: [upload],
    command: { type: 'part.revise', id: old.id, plates: [{ fileId: design.fileId }], oldPartsGood },
    kind: oldPartsGood ? 'move' : 'event',
    happen(id) {
      addDesign(world, { id, ...design });
      Object.assign(old, { next: id, isCondemned: !oldPartsGood });
      move(old.shelf, homeOf(world, old.id).shelf);
    },
    ...(!oldPartsGood && { reverse: (later: World) => pardon(designOf(later, old.id)) }),
  };
};

/** Somebody uploads a part again, and it is sold on its own until a merge. */
const addDuplicate: Action = ({ world, random, step }) => {
  if (currentDesigns(world).length >= MAX_DESIGNS) return null;
  const id = `copy-${step}`;
  const { upload, design } = drawDesign(random, id);
  return {
    events: ['part added'],
    preparation: [upload],
    command: partOfFiles(id, id),
    isFinal: true,
    happen: () => addDesign(world, { id, ...design }),
  };
};

const merge: Action = ({ world, random }) => {
  const designs = currentDesigns(world);
  const source = pickFrom(
    random,
    designs.filter(({ id }) => id.startsWith('copy')),
  );
  if (!source) return null;
  const target = random.pick(designs.filter((design) => design !== source));
  return {
    events: ['merge'],
    command: { type: 'part.merge', id: target.id, parts: [source.id] },
    kind: 'move',
    happen() {
      source.next = target.id;
      move(source.shelf, target.shelf);
    },
  };
};

/** Some free parts have been lost, or have turned up. */
const count: Action = ({ world, shop, random }) => {
  const { id, shelf } = random.pick(currentDesigns(world));
  const colour = random.pick(COLOURS);
  const free = countIn(shop.parts.get(id)?.stock ?? [], colour);
  const change = free > 0 && random.chance(0.6) ? -random.between(1, free) : random.between(1, 4);
  let pile = pileOf(Math.abs(change), colour);
  return {
    events: [change < 0 ? 'counted fewer' : 'counted more'],
    command: { type: 'part.count', id, colour, stock: free + change },
    happen: () => (change < 0 ? (pile = take(shelf, -change, colour)) : put(shelf, pile)),
    reverse(later) {
      const home = homeOf(later, id);
      if (change < 0) put(home.shelf, pile);
      else take(home.shelf, change, colour, pile.prints);
    },
  };
};

const buy: Action = ({ world, random }) => {
  const id = random.pick(['magnet', 'mailer'] as const);
  return {
    events: ['bought parts received'],
    command: { type: 'part.receive', id, quantity: 40 },
    happen: () => (world.bought[id] += 40),
  };
};

export const LIBRARY_ACTIONS = [
  [2, revise],
  [1, addDuplicate],
  [0.7, merge],
  [3, count],
  [0.5, buy],
] as const;
