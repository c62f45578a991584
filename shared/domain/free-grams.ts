/** Free grams by material and colour, so that a promise has not to look at every spool. */
import type { Change, Entities, TableName } from './entities.ts';
import type { Filament } from './filaments/schema.ts';
import { lowerCase } from './letter-case.ts';
import type { Spool } from './spools/schema.ts';
import type { Id } from './text.ts';

/** One material in one colour, whatever its letter case, or the material in any (`null`). */
export const colourKey = (material: string, colour: string | null): string =>
  JSON.stringify([material, colour && lowerCase(colour)]);

/** Milligrams on a spool that nobody was promised; negative after a weighing that found less. */
export const freeOn = ({ remainingMg, reservedMg }: Pick<Spool, 'remainingMg' | 'reservedMg'>) =>
  remainingMg - reservedMg;

/** A spool that is short helps nobody, and harms none. */
const gives = (spool: Spool | null | undefined) => (spool && !spool.retired ? Math.max(0, freeOn(spool)) : 0);

type Called = Pick<Filament, 'material' | 'colour'>;
/** Milligrams of one material: in any colour, and by the name of each in small letters. */
type Sums = { any: number; readonly byColour: Map<string, number> };

/** Sums over the spools in use, kept up from changes. */
export class FreeGrams {
  readonly #base: FreeGrams | ReadonlyMap<Id, Called>;
  /** On top of other sums: the filaments that are called otherwise than there; null: it is gone. */
  readonly #renamed = new Map<Id, Called | null>();
  readonly #filaments = new Map<Id, number>();
  readonly #materials = new Map<string, Sums>();

  /**
   * @param base what the sums were before: a draft has its own on top of the shop's. For the shop's own, its table of
   *   filaments: `take` has to be called before that is changed.
   */
  constructor(base: FreeGrams | ReadonlyMap<Id, Called>) {
    this.#base = base;
  }

  /** Free milligrams of a material, in one colour or in any. */
  of(material: string, colour: string | null): number {
    const sums = this.#materials.get(material);
    const own = colour === null ? sums?.any : sums?.byColour.get(lowerCase(colour));
    return (this.#base instanceof FreeGrams ? this.#base.of(material, colour) : 0) + (own ?? 0);
  }

  #ofFilament(id: Id): number {
    return (
      (this.#base instanceof FreeGrams ? this.#base.#ofFilament(id) : 0) + (this.#filaments.get(id) ?? 0)
    );
  }
  #calledOf(id: Id): Called | null {
    if (!(this.#base instanceof FreeGrams)) return this.#base.get(id) ?? null;
    const called = this.#renamed.get(id);
    return called === undefined ? this.#base.#calledOf(id) : called;
  }

  /** @param before what the table had under that id */
  take({ table, id, entity }: Change, before: Entities[TableName] | undefined): void {
    if (table === 'filaments') this.#takeFilament(id, entity);
    if (table !== 'spools') return;
    const was = before as Spool | undefined;
    if (was && was.filament === entity?.filament) return this.#add(was.filament, gives(entity) - gives(was));
    if (was) this.#add(was.filament, -gives(was));
    if (entity) this.#add(entity.filament, gives(entity));
  }

  #add(filament: Id, mg: number): void {
    if (mg === 0) return;
    this.#filaments.set(filament, (this.#filaments.get(filament) ?? 0) + mg);
    this.#addTo(this.#calledOf(filament), mg);
  }

  #addTo(called: Called | null, mg: number): void {
    if (called === null || mg === 0) return;
    let sums = this.#materials.get(called.material);
    if (sums === undefined) this.#materials.set(called.material, (sums = { any: 0, byColour: new Map() }));
    const colour = lowerCase(called.colour);
    sums.any += mg;
    sums.byColour.set(colour, (sums.byColour.get(colour) ?? 0) + mg);
  }

  /** A filament that is called otherwise takes what its spools give along. */
  #takeFilament(id: Id, after: Called | null): void {
    const before = this.#calledOf(id);
    if (before?.material === after?.material && before?.colour === after?.colour) return;
    const mg = this.#ofFilament(id);
    this.#addTo(before, -mg);
    this.#addTo(after, mg);
    if (this.#base instanceof FreeGrams) this.#renamed.set(id, after);
  }
}
