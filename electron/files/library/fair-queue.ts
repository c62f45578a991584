/** Runs one task at a time. People take turns, so that a long backlog of one costs each other at most one task. */
export class FairQueue {
  /** The waiting tasks by person, in the order of their turns. The first person's first task is running. */
  readonly #turns = new Map<string, (() => Promise<void>)[]>();
  #running: Promise<void> | null = null;

  run<T>(person: string, task: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const start = () => Promise.resolve().then(task).then(resolve, reject);
      this.#turns.set(person, [...(this.#turns.get(person) ?? []), start]);
      this.#running ??= this.#drain();
    });
  }

  /** Resolves once no task is running or waiting. */
  async idle(): Promise<void> {
    await this.#running;
  }

  async #drain(): Promise<void> {
    // A map's iterator also visits what is added meanwhile, so a person who is put back comes round again.
    for (const [person, [start]] of this.#turns) {
      await start?.();
      const rest = this.#turns.get(person)?.slice(1) ?? [];
      this.#turns.delete(person);
      if (rest.length > 0) this.#turns.set(person, rest);
    }
    this.#running = null;
  }
}
