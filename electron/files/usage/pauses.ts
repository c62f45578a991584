/** Finds out whether a program waits for a person at each change of filament. */

/** The M codes that wait for a person, in Marlin, RepRapFirmware and Prusa's firmware. */
export const PAUSE_CODES: ReadonlySet<number> = new Set([0, 1, 25, 125, 226, 600, 601]);

export class Pauses {
  /** The tools in the order in which they first print. */
  readonly #tools = new Set<number>();
  #tool: number | undefined;
  #isPaused = false;
  #count = 0;
  #changesByItself = false;

  pause(): void {
    this.#isPaused = this.#tool !== undefined;
  }

  /** Call for each move that prints a layer. */
  print(tool: number): void {
    if (tool !== this.#tool) {
      this.#changesByItself ||= this.#tool !== undefined && !this.#isPaused;
      this.#tools.add(tool);
      this.#tool = tool;
    }
    if (this.#isPaused) this.#count += 1;
    this.#isPaused = false;
  }

  /** Returns a plate's tools in the order of first use if a person changes between them, and otherwise undefined. */
  changedByHand(stated: readonly number[]): number[] | undefined {
    if (this.#changesByItself || stated.length < 2 || this.#count < stated.length - 1) return undefined;
    const printed = [...this.#tools].filter((tool) => stated.includes(tool));
    // A script may have replaced each `T` with the pause.
    return [...new Set([...printed, ...stated])];
  }
}
