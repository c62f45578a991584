/** Catches termination signals so that they can be forwarded to a child process. */

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export type StopSignals = Readonly<{
  /** Aborted by the first signal. */
  stop: AbortSignal;
  /** Calls `listener` for every signal, including those already received. */
  subscribe: (listener: (signal: NodeJS.Signals) => void) => void;
  /** Restores default signal handling. */
  close: () => void;
}>;

export function catchStopSignals(): StopSignals {
  const controller = new AbortController();
  const received: NodeJS.Signals[] = [];
  const listeners: ((signal: NodeJS.Signals) => void)[] = [];
  const onSignal = (signal: NodeJS.Signals) => {
    received.push(signal);
    controller.abort();
    for (const listener of listeners) listener(signal);
  };
  for (const signal of SIGNALS) process.on(signal, onSignal);
  return {
    stop: controller.signal,
    subscribe: (listener) => {
      listeners.push(listener);
      received.forEach(listener);
    },
    close: () => {
      for (const signal of SIGNALS) process.off(signal, onSignal);
    },
  };
}
