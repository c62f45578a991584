/** Heaps of one kind of part. Its pieces are interchangeable, so their colours and the prints that made them are counted apart. */
import { sum } from '#shared/lib/arrays.ts';

export const COLOURS = ['Black', 'Pink'] as const;
export type Colour = (typeof COLOURS)[number];

/** Prints are numbered from 1 as they start. Pieces that just turned up have this number, and count as the oldest. */
export const FOUND = 0;

export type Pile = { colours: Record<Colour, number>; /** For each piece, oldest first. */ prints: number[] };

export const pileOf = (count = 0, colour: Colour = 'Black', print = FOUND): Pile => ({
  colours: { Black: 0, Pink: 0, [colour]: count },
  prints: Array.from({ length: count }, () => print),
});

export const sizeOf = ({ colours }: Pile): number => sum(Object.values(colours));

export function put(pile: Pile, added: Pile): void {
  for (const colour of COLOURS) pile.colours[colour] += added.colours[colour];
  pile.prints = [...pile.prints, ...added.prints].sort((a, b) => a - b);
}

/**
 * Takes the pieces of the `preferred` prints, and then the oldest.
 * @throws Error if the pile does not have them
 */
export function take(pile: Pile, count: number, colour: Colour, preferred: readonly number[] = []): Pile {
  if (count > pile.colours[colour])
    throw new Error(
      `missing parts: ${count} in ${colour} were moved, but only ${pile.colours[colour]} exist`,
    );
  pile.colours[colour] -= count;
  const prints: number[] = [];
  for (const print of preferred)
    if (prints.length < count && pile.prints.includes(print))
      prints.push(...pile.prints.splice(pile.prints.indexOf(print), 1));
  prints.push(...pile.prints.splice(0, count - prints.length));
  return { ...pileOf(count, colour), prints };
}

/** Moves the pieces that `like` describes, by default all, from one pile to another. */
export function move(from: Pile, to: Pile, like: Pile = structuredClone(from)): void {
  const preferred = [...like.prints];
  for (const colour of COLOURS)
    put(to, take(from, like.colours[colour], colour, preferred.splice(0, like.colours[colour])));
}
