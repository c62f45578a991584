/** The collections of `/api/v2` and record lookup. */
import type { KindName } from '../../../shared/contract/v2.ts';
import type { Kind } from '../../../shared/domain/results.ts';
import type { Activity, Entities, State } from '../../../shared/domain/model.ts';

/** The record type of each collection. */
export type Records = Pick<Entities, Exclude<KindName, 'activity'>> & Readonly<{ activity: Activity }>;

/** Maps a command's entity kind to its path segment. */
export const PATH_OF = {
  filament: 'filaments',
  spool: 'spools',
  printer: 'printers',
  job: 'jobs',
  print: 'prints',
  file: 'files',
  activity: 'activity',
} as const satisfies Record<Exclude<Kind, 'user' | 'token' | 'secret'>, KindName>;

/** The inverse of `PATH_OF`. */
export const KIND_OF = Object.fromEntries(Object.entries(PATH_OF).map(([kind, path]) => [path, kind])) as {
  readonly [P in KindName]: Kind;
};

/** Also searches the archive. */
export function findRecord(shop: State, kind: KindName, id: string): Records[KindName] | undefined {
  switch (kind) {
    case 'jobs':
    case 'prints':
      return shop[kind].get(id) ?? shop.archive[kind].get(id);
    case 'activity':
      return shop.archive.activity.get(id);
    default:
      return shop[kind].get(id);
  }
}

/** Returns the record's URL path. */
export const locationOf = (kind: KindName, id: string) => `/api/v2/${kind}/${encodeURIComponent(id)}`;
