/** Types shared by the mutant runner and its worker. */
import type { LevelName } from '../sim/levels.ts';

export type Mutant = Readonly<{
  name: string;
  /** The rule that the mutant breaks, with its citation. */
  rule: string;
  /** The simulator that must catch it. */
  level: LevelName;
  /** The violation that must catch it. By default, any does. */
  caughtBy?: RegExp;
  /** Path relative to electron/. */
  file: string;
  /** Must occur exactly once in the file. */
  find: string;
  replace: string;
  /**
   * The seed that last caught it, as printed by `npm run sim:mutants`. Tests start from this seed. If code
   * changes make it stale, they only take longer.
   */
  foundAt?: number;
  /** Fewer steps than its simulator's usual, for a check that comes only at the end of a run. */
  steps?: number;
}>;

/** Run `seeds` seeds starting at `from`, each for `steps` steps. */
export type MutantRunOptions = Readonly<{ level: LevelName; from: number; seeds: number; steps: number }>;

export type WorkerMessage =
  | Readonly<{ kind: 'trying'; seed: number }>
  | Readonly<{ kind: 'caught'; seed: number; by: string }>
  | Readonly<{ kind: 'escaped' }>;
