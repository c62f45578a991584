/** Remembers the members that are running but cannot connect, because their data format is another. */
import { FORMAT } from '#shared/contract/format.ts';
import type { OtherVersion } from '#shared/contract/health.ts';
import type { NodeId } from '../raft/types.ts';

/** Members are dialled about once a tick, but each address that is out of date takes two ticks to fail. */
const MEMORY_TICKS = 10;

export class OtherFormats {
  readonly #answers = new Map<NodeId, { readonly version: OtherVersion; ticksLeft: number }>();

  /** The members that have answered recently. */
  get members(): ReadonlyMap<NodeId, OtherVersion> {
    return new Map(Array.from(this.#answers, ([member, { version }]) => [member, version]));
  }

  /** @param member verified by its certificate */
  answered(member: NodeId, format: number): void {
    this.#answers.set(member, { version: format > FORMAT ? 'newer' : 'older', ticksLeft: MEMORY_TICKS });
  }

  connected(member: NodeId): void {
    this.#answers.delete(member);
  }

  tick(): void {
    for (const [member, answer] of this.#answers) if (--answer.ticksLeft === 0) this.#answers.delete(member);
  }
}
