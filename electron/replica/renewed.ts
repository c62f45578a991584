/** No fewer than such a map holds: copying costs each entry next to nothing. */
const EVERY = 1_024;

/**
 * The map, or now and then a copy of it: for one whose entries come and go by the thousands a second.
 *
 * Every few dozen entries V8 lays such a map out in a new table, among the old objects if the last one lay there. The tables
 * before are then collected only with the whole heap, and until then keep all that was in them. A copy begins young again.
 *
 * @param count goes up by one with each entry
 */
export const renewed = <K, V>(map: Map<K, V>, count: number): Map<K, V> =>
  count % EVERY === 0 ? new Map(map) : map;
