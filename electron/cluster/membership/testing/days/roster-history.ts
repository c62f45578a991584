/** Replays the committed log through the real roster state machine, to give the roster at any index. */
import { isMember } from '../../../raft/configuration.ts';
import type { Checker } from '../../../raft/testing/checker.ts';
import type { Configuration, Entry, Index } from '../../../raft/types.ts';
import { applyRoster, applyConfiguration } from '../../roster/roster.ts';
import type { Roster, RosterCommand } from '../../roster/types.ts';

/** Encodes a command for the log. `at` is the log age, and `n` makes repeated commands distinct. */
export function encodeRosterCommand(command: RosterCommand, at: number, n: number): string {
  return JSON.stringify({ roster: command, at, n });
}

export class RosterHistory {
  readonly #checker: Checker;
  readonly #versions: { index: Index; roster: Roster }[];
  #configuration: Configuration;
  #applied: Index = 0;

  constructor(checker: Checker, initial: Roster) {
    this.#checker = checker;
    this.#versions = [{ index: 0, roster: initial }];
    this.#configuration = checker.configurationAt(0);
  }

  /** Returns the roster after applying the log up to `index`. */
  at(index: Index): Roster {
    const { committed } = this.#checker;
    for (const entry of committed.slice(this.#applied)) this.#apply(entry);
    this.#applied = committed.length;
    const found = this.#versions.findLast((version) => version.index <= index);
    if (found === undefined) throw new RangeError(`no roster at ${index}`);
    return found.roster;
  }

  #apply({ index, payload }: Entry): void {
    const before = this.#versions.at(-1)?.roster;
    if (before === undefined) return;
    const isConfigured = (id: string) => isMember(this.#configuration, id);
    const next = (roster: Roster) => {
      if (roster !== before) this.#versions.push({ index, roster });
    };
    if (payload.kind === 'configuration') {
      this.#configuration = payload.configuration;
      next(applyConfiguration(before, { age: 0, isConfigured }));
    }
    if (payload.kind !== 'command' || !payload.data.startsWith('{"roster"')) return;
    const { roster, at } = JSON.parse(payload.data) as { roster: RosterCommand; at: number };
    next(applyRoster(before, roster, { age: at, isConfigured }).roster);
  }
}
