/** Tracks this window's actions until they are reported, and finds the activities they recorded. */
import type { Activity } from '../../shared/domain/model.ts';
import type { Reader } from './reader.ts';

/** Returns this window's actor as named in activities. `workstation` is null until known. */
type Own = () => Readonly<{ operator: string; workstation: string | null }>;

/** An actor and the activity count before its action (`after`; Infinity if it cannot be read). */
export type By = ReturnType<Own> & Readonly<{ after: Promise<number> }>;

export type OwnDeeds = Readonly<{
  /** Call before sending: the action's activity will be recorded after this point. */
  fromNow: () => By;
  /**
   * Returns the actor's first matching activity since the checkpoint that no other in-flight action has
   * claimed, or null if the action changed nothing.
   */
  filed: (by: By, isIt: (activity: Activity) => boolean) => Promise<Activity | null | 'unread'>;
  /**
   * Makes `settled` wait for an action.
   * @param reported resolves with whether the action succeeded, once it is reported; never rejects
   */
  follow: (told: Promise<boolean>) => void;
  /**
   * Resolves once all tracked actions are reported, with whether the last one succeeded (true if there are
   * none).
   */
  settled: () => Promise<boolean>;
}>;

/** An action's activity is usually within the first page after its checkpoint. */
const LOOKED_AT = 20;

export function followOwn(reader: Reader, own: Own): OwnDeeds {
  let underWay: Promise<boolean> | null = null;
  /** Activities already matched to an action. Repeating an action records two that look alike. */
  const claimed = new Set<string>();
  return {
    fromNow() {
      const after = reader.page('activity', null, 1).then(
        ({ length }) => length,
        () => Infinity,
      );
      return { ...own(), after };
    },
    async filed({ operator, workstation, after }, isIt) {
      const length = await after;
      if (length === Infinity) return 'unread';
      const isOwn = (activity: Activity) =>
        Number(activity.id) > length &&
        !claimed.has(activity.id) &&
        activity.operator === operator &&
        (workstation === null || activity.workstation === workstation) &&
        isIt(activity);
      try {
        for (let from = length; ; from += LOOKED_AT) {
          const page = await reader.page('activity', from + LOOKED_AT, LOOKED_AT);
          const found = page.records.findLast(isOwn);
          if (found !== undefined) {
            claimed.add(found.id);
            return found;
          }
          if (from + LOOKED_AT >= page.length) return null;
        }
      } catch {
        return 'unread';
      }
    },
    follow(told) {
      const all: Promise<boolean> = Promise.all([underWay, told]).then(([, done]) => {
        if (underWay === all) {
          underWay = null;
          claimed.clear();
        }
        return done;
      });
      underWay = all;
    },
    settled: () => underWay ?? Promise.resolve(true),
  };
}
