/** Tracks this window's actions until they are reported, and finds the activities they recorded. */
import type { Activity } from '../../../shared/domain/model.ts';
import type { ArchiveReader } from '../archive/archive-reader.ts';

/** Returns this window's actor as named in activities. `workstation` is null until known. */
type GetActor = () => Readonly<{ operator: string; workstation: string | null }>;

/** An actor and the activity count before its action (`after`; Infinity if it cannot be read). */
export type ActivityCheckpoint = ReturnType<GetActor> & Readonly<{ after: Promise<number> }>;

export type ActivityTracker = Readonly<{
  /** Call before sending: the action's activity will be recorded after this point. */
  takeCheckpoint: () => ActivityCheckpoint;
  /**
   * Returns the actor's first matching activity since the checkpoint that no other in-flight action has
   * claimed, or null if the action changed nothing.
   */
  findActivity: (
    since: ActivityCheckpoint,
    matches: (activity: Activity) => boolean,
  ) => Promise<Activity | null | 'unread'>;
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

/** An action's activity is usually within the first page after its checkpoint. */
const PAGE_SIZE = 20;

export function createActivityTracker(reader: ArchiveReader, getActor: GetActor): ActivityTracker {
  let inFlight: Promise<boolean> | null = null;
  /** Activities already matched to an action. Repeating an action records two that look alike. */
  const claimed = new Set<string>();
  return {
    takeCheckpoint() {
      const after = reader.page('activity', null, 1).then(
        ({ length }) => length,
        () => Infinity,
      );
      return { ...getActor(), after };
    },
    async findActivity({ operator, workstation, after }, matches) {
      const length = await after;
      if (length === Infinity) return 'unread';
      const isOwn = (activity: Activity) =>
        Number(activity.id) > length &&
        !claimed.has(activity.id) &&
        activity.operator === operator &&
        (workstation === null || activity.workstation === workstation) &&
        matches(activity);
      try {
        for (let from = length; ; from += PAGE_SIZE) {
          const page = await reader.page('activity', from + PAGE_SIZE, PAGE_SIZE);
          const found = page.records.findLast(isOwn);
          if (found !== undefined) {
            claimed.add(found.id);
            return found;
          }
          if (from + PAGE_SIZE >= page.length) return null;
        }
      } catch {
        return 'unread';
      }
    },
    track(reported) {
      const all: Promise<boolean> = Promise.all([inFlight, reported]).then(([, done]) => {
        if (inFlight === all) {
          inFlight = null;
          claimed.clear();
        }
        return done;
      });
      inFlight = all;
    },
    settled: () => inFlight ?? Promise.resolve(true),
  };
}
