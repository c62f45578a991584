/** Catches termination signals so that they can be forwarded to a child process. */

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export type StopSignals = Readonly<{
  /** Aborted by the first signal. */
  stop: AbortSignal;
  /** Calls `listener` for every signal, including those already received. */
  follow: (act: (signal: NodeJS.Signals) => void) => void;
  /** Restores default signal handling. */
  close: () => void;
}>;

export function catchStopSignals(): StopSignals {
  const controller = new AbortController();
  const came: NodeJS.Signals[] = [];
  const followers: ((signal: NodeJS.Signals) => void)[] = [];
  const on = (signal: NodeJS.Signals) => {
    came.push(signal);
    controller.abort();
    for (const act of followers) act(signal);
  };
  for (const signal of SIGNALS) process.on(signal, on);
  return {
    stop: controller.signal,
    follow: (act) => {
      followers.push(act);
      came.forEach(act);
    },
    close: () => {
      for (const signal of SIGNALS) process.off(signal, on);
    },
  };
}
