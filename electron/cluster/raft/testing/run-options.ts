/** Options shared by the core and shop simulators. */
export type RunOptions = Readonly<{
  /** Number of steps before all faults are healed. */
  steps: number;
  /** Initial number of nodes. Derived from the seed by default. */
  nodes?: number | undefined;
  /** Steps to skip. */
  without?: ReadonlySet<number> | undefined;
  trace?: ((line: string) => void) | undefined;
}>;
