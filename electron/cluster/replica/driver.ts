/**
 * Steps the Raft core one input at a time and handles its effects in order. Inputs produced by effects are
 * queued. Accepts no input after a failure or `halt`.
 */
import type { Core, CoreView, Effect, Entry, Index, Input } from '../raft/types.ts';

export class Driver {
  readonly #core: Core;
  readonly #handleEffect: (effect: Effect) => void;
  readonly #failed: (cause: unknown) => void;
  readonly #before: (input: Input) => void;
  #inputs: Input[] = [];
  #stepping = false;
  /** Cached until the next step, because it is read once per completed command. */
  #view: CoreView | null = null;
  #halted = false;

  /** @param before called ahead of each input; any inputs it adds are stepped first */
  constructor(
    core: Core,
    handleEffect: (effect: Effect) => void,
    failed: (cause: unknown) => void,
    before: (input: Input) => void = () => undefined,
  ) {
    this.#core = core;
    this.#handleEffect = handleEffect;
    this.#failed = failed;
    this.#before = before;
  }

  input(input: Input): void {
    this.#before(input);
    // Checked after the hook, which may itself have caused a failure.
    if (this.#halted) return;
    this.#inputs.push(input);
    if (this.#stepping) return;
    this.#stepping = true;
    try {
      for (let next = this.#inputs.shift(); next !== undefined; next = this.#inputs.shift()) {
        const effects = this.#core.step(next);
        this.#view = null;
        for (const effect of effects) this.#handleEffect(effect);
      }
    } catch (cause) {
      this.#failed(cause);
    } finally {
      this.#stepping = false;
    }
  }

  view(): CoreView {
    this.#view ??= this.#core.view();
    return this.#view;
  }

  entriesAfter(index: Index): readonly Entry[] | null {
    return this.#core.entriesAfter(index);
  }

  /** Ignores all further input. The effects of the current step still run. */
  halt(): void {
    this.#halted = true;
    this.#inputs = [];
  }
}
