import type { Id } from '../text.ts';

const NONE: readonly Id[] = [];

/** A multimap from an owner's id to member ids, in insertion order. Null stands for members without an owner. */
export class Groups {
  /**
   * Most groups have one member, which is stored bare because a Set would use more memory than the record.
   */
  readonly #members = new Map<Id | null, Id | Set<Id>>();

  membersOf(owner: Id | null): Iterable<Id> {
    const members = this.#members.get(owner);
    return typeof members === 'string' ? [members] : (members ?? NONE);
  }

  move(id: Id, from: Id | null | undefined, to: Id | null | undefined): void {
    if (from === to) return;
    if (from !== undefined) this.#remove(id, from);
    if (to !== undefined) this.#add(id, to);
  }

  #add(id: Id, owner: Id | null): void {
    const members = this.#members.get(owner);
    if (typeof members === 'object') members.add(id);
    else this.#members.set(owner, members === undefined ? id : new Set([members, id]));
  }

  #remove(id: Id, owner: Id | null): void {
    const members = this.#members.get(owner);
    const isEmptied = typeof members === 'object' ? members.delete(id) && members.size === 0 : members === id;
    if (isEmptied) this.#members.delete(owner);
  }
}
