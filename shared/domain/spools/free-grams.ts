/** Totals of unreserved filament by material and colour, so that a reservation need not scan every spool. */
import type { Change, Entities, TableName } from '../entities.ts';
import type { Filament } from '../filaments/schema.ts';
import { lowerCase } from '../letter-case.ts';
import type { Spool } from './schema.ts';
import type { Id } from '../text.ts';

/** Key for a material and a case-insensitive colour. `null` means any colour. */
export const colourKey = (material: string, colour: string | null): string =>
  JSON.stringify([material, colour && lowerCase(colour)]);

/** Unreserved milligrams on a spool. Negative if a weighing found less than is reserved. */
export const freeOn = ({ remainingMg, reservedMg }: Pick<Spool, 'remainingMg' | 'reservedMg'>) =>
  remainingMg - reservedMg;

/** An overbooked spool counts as zero, so it does not reduce what other spools offer. */
const availableMg = (spool: Spool | null | undefined) =>
  spool && !spool.retired ? Math.max(0, freeOn(spool)) : 0;

type MaterialColour = Pick<Filament, 'material' | 'colour'>;
/** Milligrams of one material, in total and by lower-case colour name. */
type Sums = { any: number; readonly byColour: Map<string, number> };

/** Incrementally maintained totals over the active spools. */
export class FreeGrams {
  readonly #base: FreeGrams | ReadonlyMap<Id, MaterialColour>;
  /** Filaments whose material or colour differs from the base totals. Null means deleted. */
  readonly #renamed = new Map<Id, MaterialColour | null>();
  readonly #filaments = new Map<Id, number>();
  readonly #materials = new Map<string, Sums>();

  /**
   * @param base for a draft, the totals to build on. For the shop, its filaments table, in which case
   * `update` must be called before the table changes.
   */
  constructor(base: FreeGrams | ReadonlyMap<Id, MaterialColour>) {
    this.#base = base;
  }

  /** Unreserved milligrams of a material, in one colour or (null) all. */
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
  #kindOf(id: Id): MaterialColour | null {
    if (!(this.#base instanceof FreeGrams)) return this.#base.get(id) ?? null;
    const kind = this.#renamed.get(id);
    return kind === undefined ? this.#base.#kindOf(id) : kind;
  }

  /** @param before the record's previous value */
  update({ table, id, entity }: Change, before: Entities[TableName] | undefined): void {
    if (table === 'filaments') this.#updateFilament(id, entity);
    if (table !== 'spools') return;
    const previous = before as Spool | undefined;
    if (previous && previous.filament === entity?.filament)
      return this.#add(previous.filament, availableMg(entity) - availableMg(previous));
    if (previous) this.#add(previous.filament, -availableMg(previous));
    if (entity) this.#add(entity.filament, availableMg(entity));
  }

  #add(filament: Id, mg: number): void {
    if (mg === 0) return;
    this.#filaments.set(filament, (this.#filaments.get(filament) ?? 0) + mg);
    this.#addTo(this.#kindOf(filament), mg);
  }

  #addTo(kind: MaterialColour | null, mg: number): void {
    if (kind === null || mg === 0) return;
    let sums = this.#materials.get(kind.material);
    if (sums === undefined) this.#materials.set(kind.material, (sums = { any: 0, byColour: new Map() }));
    const colour = lowerCase(kind.colour);
    sums.any += mg;
    sums.byColour.set(colour, (sums.byColour.get(colour) ?? 0) + mg);
  }

  /** Moves a renamed filament's total to its new material and colour. */
  #updateFilament(id: Id, after: MaterialColour | null): void {
    const before = this.#kindOf(id);
    if (before?.material === after?.material && before?.colour === after?.colour) return;
    const mg = this.#ofFilament(id);
    this.#addTo(before, -mg);
    this.#addTo(after, mg);
    if (this.#base instanceof FreeGrams) this.#renamed.set(id, after);
  }
}
