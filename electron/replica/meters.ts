export const WRITE_FAILURES = ['unavailable', 'unknown'] as const;
export type WriteFailure = (typeof WRITE_FAILURES)[number];

/** Told by a replica how long things took; whoever listens must be quick, and must not throw. Times in ms. */
export type Meters = Readonly<{
  /** A change that was asked for on this workstation is answered: from when it came in. */
  answered: (ms: number) => void;
  /** One got no answer: it is certainly not applied, or nobody here knows. */
  failed: (outcome: WriteFailure) => void;
  /** Something is on this workstation's disk: writing and fdatasync. */
  written: (ms: number) => void;
  /** Another leader, or the same one elected anew. */
  led: () => void;
  /** For so long the program was kept from what was due: told with each call of the core's clock, ten a second at rest. */
  late: (ms: number) => void;
}>;

/** For a replica that nobody watches. */
export const NO_METERS: Meters = {
  answered: () => undefined,
  failed: () => undefined,
  written: () => undefined,
  led: () => undefined,
  late: () => undefined,
};
