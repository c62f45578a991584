/** A part of the benchmark, and what comes of it. */

export type Spread = Readonly<{ median: number; least: number; most: number }>;

/** Bounds in the unit of a figure: for its median, and for its largest value. `times`: with fewer measurements it can only be missed. */
export type Must = Readonly<{
  median?: Readonly<{ atLeast?: number; atMost?: number }>;
  worst?: number;
  times?: number;
}>;

/**
 * Rates in operations a second, times in ms, each over the rounds. `refused` were certainly not done; of those
 * `unanswered` nobody knows.
 */
export type Side = Readonly<{
  perSecond: Spread;
  p50: Spread;
  p99: Spread;
  refused: number;
  unanswered: number;
}>;

/** How fast it is. `must` and `aim`: what the ratio has to be, and should be. */
export type Rates = Readonly<{
  kind: 'rates';
  what: string;
  ours: Side;
  /** Whose `theirs` are; etcd's unless it says so. */
  beside?: string;
  theirs?: Side;
  /** Ours ÷ theirs, of the rates of one round each. */
  ratio?: Spread;
  must?: Must;
  aim?: number;
}>;

/** How long it takes, or how much of something, each of which was measured `times` times. */
export type Figure = Readonly<{
  kind: 'figure';
  what: string;
  /** '': a count. */
  unit: 'ms' | 'µs' | 'MB' | 'kB/s' | '/s' | '%' | '×' | '';
  times: number;
  ours: Spread;
  theirs?: Spread;
  must?: Must;
}>;

/** What could not be measured here, and why. */
export type LeftOut = Readonly<{ kind: 'left out'; what: string; why: string }>;

export type Result = Rates | Figure | LeftOut;

export type Asked = Readonly<{ rounds: number; againstEtcd: boolean }>;

export type Part = Readonly<{
  name: string;
  /** About how long it takes on two cores, with three rounds and beside etcd. */
  minutes: number;
  /** It is not among those that run where none is named, which are to take a quarter of an hour at most. */
  onlyByName?: true;
  measure: (asked: Asked) => Promise<readonly Result[]>;
}>;
