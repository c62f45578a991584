/**
 * About the least that a state machine can do for the benchmark's two commands and still keep what a shop promises: a retry is
 * applied once, who did what is on record, and a digest covers both and the rows. It stands for a rewrite at its best, and so has
 * no schema, no sessions, no canonical JSON, no rule that looks at another record, and no snapshot.
 */
import { hash } from 'node:crypto';
import { deflateRawSync } from 'node:zlib';
import { hashOf, HashSum } from '../../../electron/replica/digest.ts';
import { MAX_KEYS } from '../../../electron/replica/keys.ts';
import type { Params } from '../../../shared/contract/protocol.ts';
import type { StateMachine } from './state-machine.ts';

const SEGMENT_RECORDS = 256;

type Spool = Readonly<{ id: string; remainingMg: number; note: string }>;
type Command =
  | Readonly<{ type: 'spool.weigh'; id: string; remainingMg: number }>
  | Readonly<{ type: 'spool.edit'; id: string; note: string }>
  | Readonly<{ type: 'batch'; commands: readonly Omit<Spool, 'note'>[] }>;
type Entry = readonly [at: number, key: string, operator: string, command: Command];

export class Least implements StateMachine {
  readonly #digest = new HashSum();
  readonly #spools = new Map<string, Readonly<{ spool: Spool; hash: string }>>();
  /** The hash of each key with its command; the older go as a whole. */
  #keys = { newer: new Map<string, string>(), older: new Map<string, string>() };
  #activity: string[] = [];
  readonly #segments: Buffer[] = [];

  entryOf({ command, key, operator }: Params<'execute'>): string {
    return JSON.stringify([Date.now(), key, operator, command]);
  }

  apply(entries: readonly string[]): void {
    for (const entry of entries) {
      const [at, key, operator, command] = JSON.parse(entry) as Entry;
      if (this.#keys.newer.has(key) || this.#keys.older.has(key)) continue;
      this.#remember(key, hashOf(entry));
      if (command.type === 'batch')
        for (const { id, remainingMg } of command.commands) this.#put({ id, remainingMg, note: '' });
      else this.#file(JSON.stringify([at, operator, command, this.#change(command)]));
    }
  }

  /** Gives what was there before, for taking it back. */
  #change(command: Exclude<Command, { type: 'batch' }>): number | string {
    const before = this.#spools.get(command.id);
    if (before === undefined) throw new Error(`There is no spool ${command.id}`);
    this.#digest.remove(before.hash);
    const { id, remainingMg, note } = before.spool;
    const isWeighed = command.type === 'spool.weigh';
    this.#put(
      isWeighed ? { id, remainingMg: command.remainingMg, note } : { id, remainingMg, note: command.note },
    );
    return isWeighed ? remainingMg : note;
  }

  #put(spool: Spool): void {
    const row = { spool, hash: hashOf(JSON.stringify(spool)) };
    this.#digest.add(row.hash);
    this.#spools.set(spool.id, row);
  }

  #remember(key: string, hashed: string): void {
    if (this.#keys.newer.size === MAX_KEYS) {
      for (const old of this.#keys.older.values()) this.#digest.remove(old);
      this.#keys = { newer: new Map(), older: this.#keys.newer };
    }
    this.#digest.add(hashed);
    this.#keys.newer.set(key, hashed);
  }

  #file(line: string): void {
    if (this.#activity.push(line) < SEGMENT_RECORDS) return;
    const text = Buffer.from(this.#activity.join('\n'));
    this.#digest.add(hash('sha256', text, 'binary'));
    this.#segments.push(deflateRawSync(text, { level: 1 }));
    this.#activity = [];
  }
}
