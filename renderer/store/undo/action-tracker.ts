/** Tracks this window's actions until they are reported, so that Ctrl+Z can wait for the latest one. */

export type ActionTracker = Readonly<{
  /**
   * Makes `settled` wait for an action.
   * @param reported resolves with whether the action succeeded, once it is reported; never rejects
   */
  track: (reported: Promise<boolean>) => void;
  /**
   * Resolves once all tracked actions are reported, with whether the last one succeeded (true if there are
   * none).
   */
  settled: () => Promise<boolean>;
}>;

export function createActionTracker(): ActionTracker {
  let inFlight: Promise<boolean> | null = null;
  return {
    track(reported) {
      const all: Promise<boolean> = Promise.all([inFlight, reported]).then(([, done]) => {
        if (inFlight === all) inFlight = null;
        return done;
      });
      inFlight = all;
    },
    settled: () => inFlight ?? Promise.resolve(true),
  };
}
