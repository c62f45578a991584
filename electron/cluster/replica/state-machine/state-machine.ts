/**
 * The replicated state machine: the shop's records, the sessions and idempotency keys that make retries safe,
 * and a digest of them all. Deterministic: nodes that apply the same log have byte-identical state.
 */
import {
  type Applied as Done,
  apply as applyCommand,
  applySteps,
  takesSteps,
  withActivityRange,
} from '#shared/domain/apply.ts';
import { canonical } from '#shared/domain/canonical.ts';
import type { Actor, Meta } from '#shared/domain/results.ts';
import {
  type ArchiveAppend,
  type ArchiveName,
  ARCHIVES,
  type Change,
  type Entities,
  type LiveState,
  type TableName,
  TABLES,
} from '#shared/domain/model.ts';
import { DEFAULT_SETTINGS } from '#shared/domain/settings/schema.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import {
  applyRoster,
  applyConfiguration,
  findMember,
  type RosterContext,
} from '../../membership/roster/roster.ts';
import { toAuditEvent } from '../../membership/roster/audit-events.ts';
import { EMPTY_ROSTER, type Roster, type RosterCommand } from '../../membership/roster/types.ts';
import { isMember } from '../../raft/configuration.ts';
import type { Configuration, Entry, Index, Lineage, SnapshotMeta, Term } from '../../raft/types.ts';
import { SegmentedArchive } from './archives.ts';
import { batchHashSteps, commandHash } from './command-hash.ts';
import { Digest, type DigestItem, createDigestItem } from './digest.ts';
import {
  decodeEnvelope,
  decodeEnvelopeInSteps,
  decodeBootstrapRecord,
  type Envelope,
  type BootstrapRecord,
  isRosterCommand,
  type LogResult,
  type Run,
  compactCommand,
} from './envelope.ts';
import { StateError } from '../errors.ts';
import { IdempotencyKeys } from './idempotency-keys.ts';
import { parseRecord, recordLines } from '../snapshots/records.ts';
import { extendLineage, tenureName } from '../rollback/lineage.ts';
import { RowDigest } from './row-digest.ts';
import { initialRoster } from './initial-roster.ts';
import { holdAccessChanges, newEpochChanges } from './new-epoch.ts';
import { type Outcome, Sessions } from './sessions.ts';

/** The effects of applying one entry. `answer` is the outcome for the submitting session. */
export type ApplyResult = Readonly<{
  index: Index;
  /** The length of a batch, and 1 for any other entry. */
  commands: number;
  changes: readonly Change[];
  appends: readonly ArchiveAppend[];
  answer: Readonly<{ session: string; seq: number; outcome: Outcome }> | null;
}>;

/** The state as of one index, to be written as snapshot records. */
export type FrozenState = Readonly<{ meta: SnapshotMeta; records: Iterable<string> }>;

/** Entry length in characters from which it may be a batch or a long order. Each command in a batch may create 100 spools. */
const LARGE_ENTRY_CHARS = 1_000;
/** Whether the entry is worth passing through `prepare`. */
const isLarge = ({ payload }: Entry): boolean =>
  payload.kind === 'command' && payload.data.length >= LARGE_ENTRY_CHARS;
/** A command's precomputed effects, and its hash if it is a batch with an idempotency key. */
type Precomputed = Readonly<{ done: Done; hash: string | undefined }>;
/** An entry that was decoded, and possibly evaluated, ahead of `apply`. */
type Prepared = Readonly<{ entry: Entry; envelope: Envelope; precomputed?: Precomputed }>;

const NO_CHANGES: Pick<ApplyResult, 'changes' | 'appends'> = { changes: [], appends: [] };
const emptyResult = ({ index }: Readonly<{ index: Index }>): ApplyResult => ({
  index,
  commands: 1,
  ...NO_CHANGES,
  answer: null,
});

export class StateMachine {
  readonly #digest = new Digest();
  /** Digest items of singleton values, by name. */
  readonly #singletons = new Map<string, DigestItem>();
  readonly #archives = {
    jobs: new SegmentedArchive('jobs', this.#digest),
    prints: new SegmentedArchive('prints', this.#digest),
    orders: new SegmentedArchive('orders', this.#digest),
    activity: new SegmentedArchive('activity', this.#digest),
  };
  readonly #tables = new Tables(this.#archives);
  /** The digest declared by the snapshot being restored. */
  #expectedDigest: string | null = null;
  readonly #sessions = new Sessions(this.#digest);
  readonly #keys = new IdempotencyKeys(this.#digest.sum);
  readonly #rows = new RowDigest(this.#digest, this.#tables);
  #index: Index = 0;
  #term: Term = 0;
  #configuration: Configuration = { voters: [], outgoing: [], learners: [] };
  #lineage: Lineage = [];
  #age = 0;
  /** When the last command was logged. It is not in snapshots or the digest, so no command may depend on it. */
  #time: number | null = null;
  #bootstrap: BootstrapRecord | null = null;
  #roster: Roster = EMPTY_ROSTER;
  #prepared: Prepared | null = null;

  constructor() {
    this.#digestSingleton('roster', EMPTY_ROSTER);
  }

  get shop(): LiveState {
    return this.#tables;
  }
  /** The last entry applied. */
  get index(): Index {
    return this.#index;
  }
  /** Term of the last entry applied. */
  get term(): Term {
    return this.#term;
  }
  /** Identifies the leader and term that wrote the last entry applied. */
  get tenure(): string {
    return tenureName(this.#lineage.at(-1));
  }
  /** Accumulated leader-monotonic milliseconds, as of the last entry. */
  get age(): number {
    return this.#age;
  }
  /** When the last command was logged, in epoch ms. Straight after a snapshot, the last activity's time, or 0. */
  get time(): number {
    const { activity } = this.#tables.archive;
    return this.#time ?? (activity.length > 0 ? activity.at(activity.length - 1)?.at : undefined) ?? 0;
  }
  get digest(): string {
    return this.#digest.toString();
  }
  get bootstrap(): BootstrapRecord | null {
    return this.#bootstrap;
  }
  /** Replaced on change, never mutated. */
  get roster(): Roster {
    return this.#roster;
  }
  /** Results for idempotency keys that start with `prefix`, indexed by the rest of the key. */
  resultsByKeyPrefix(prefix: string): ReadonlyMap<string, LogResult> {
    return this.#keys.resultsByKeyPrefix(prefix);
  }
  hasSession(id: string): boolean {
    return this.#sessions.has(id);
  }

  /**
   * Precomputes the effects of a large entry in steps, without changing the state, so reads are safe between
   * steps. `apply` must be called next and uses the result.
   * @throws NewerEntryError
   */
  *prepare(entry: Entry): Generator<undefined, void> {
    const { index, payload } = entry;
    if (index !== this.#index + 1 || payload.kind !== 'command' || !isLarge(entry)) return;
    const envelope = yield* decodeEnvelopeInSteps(payload.data);
    this.#prepared = { entry, envelope };
    if (envelope.body.type !== 'run') return;
    const { key, command } = envelope.body;
    if (isRosterCommand(command) || !takesSteps(command)) return;
    yield;
    const meta = this.#metaOf(index, envelope.at, envelope.body);
    const done = yield* applySteps(this.#tables, command, meta);
    for (const name of ARCHIVES) {
      const records = done.appends.filter(({ archive }) => archive === name).map(({ entity }) => entity);
      yield* (this.#archives[name] as SegmentedArchive<ArchiveName>).write(records);
    }
    yield* this.#digest.reserve(done.changes.length + done.appends.length);
    const hash = key !== undefined && command.type === 'batch' ? yield* batchHashSteps(command) : undefined;
    this.#prepared = { entry, envelope, precomputed: { done, hash } };
    yield;
  }

  /** Hashes pending items in steps ahead of a checkpoint, so that reading the digest is cheap. */
  prepareDigest(): Generator<undefined, void> {
    return this.#digest.reserve();
  }

  /**
   * Applies the next entry of the log.
   * @throws NewerEntryError before anything of the entry is applied; StateError
   */
  apply(entry: Entry): ApplyResult {
    if (entry.index !== this.#index + 1)
      throw new StateError(`entry ${entry.index} cannot follow ${this.#index}`);
    switch (entry.payload.kind) {
      case 'noop':
        this.#lineage = extendLineage(this.#lineage, entry);
        this.#advance(entry);
        return emptyResult(entry);
      case 'configuration': {
        const { configuration, data } = entry.payload;
        const bootstrap = data === '' ? null : decodeBootstrapRecord(data);
        this.#advance(entry);
        this.#configuration = configuration;
        if (bootstrap !== null) this.#setBootstrap(bootstrap);
        this.#setRoster(applyConfiguration(this.#roster, this.#rosterContext()));
        return emptyResult(entry);
      }
      case 'command': {
        const prepared = this.#prepared?.entry === entry ? this.#prepared : null;
        const envelope = prepared?.envelope ?? decodeEnvelope(entry.payload.data);
        this.#advance(entry);
        return this.#applyEnvelope(entry.index, envelope, prepared?.precomputed);
      }
    }
  }

  /**
   * Turns this state into the first of a new epoch, at the same index and term. Never call it on a running replica.
   * @param bootstrap its members become the voters
   * @param roster its other members become learners
   */
  startEpoch(bootstrap: BootstrapRecord, roster: Roster = initialRoster(bootstrap)): void {
    const voters = bootstrap.members.map(({ id }) => id);
    const learners = roster.members.map(({ id }) => id).filter((id) => !voters.includes(id));
    this.#configuration = { voters, outgoing: [], learners };
    this.#setBootstrap(bootstrap);
    this.#setRoster(roster);
    this.#commit(newEpochChanges(this.#tables, new Set([...voters, ...learners])));
  }

  /** For a restore. Never call it on a running replica. */
  holdAccess(): void {
    this.#commit(holdAccessChanges(this.#tables));
  }

  /** For a restore without the shop key. Printers then ask for their keys. Never call it on a running replica. */
  dropSecrets(): void {
    this.#commit(Array.from(this.#tables.secrets.keys(), (id) => ({ table: 'secrets', id, entity: null })));
  }

  #advance({ index, term }: Entry): void {
    this.#index = index;
    this.#term = term;
    this.#prepared = null;
  }

  /** @param precomputed the result of `prepare`, if any */
  #applyEnvelope(index: Index, { at, age, body }: Envelope, precomputed?: Precomputed): ApplyResult {
    // Keep age monotonic: a new leader may stamp entries before applying its predecessor's last ones.
    this.#age = Math.max(this.#age, age);
    if (body.type === 'open') {
      this.#sessions.open(body.session, body.node, this.#age);
      return { ...emptyResult({ index }), changes: this.#initialiseSettings(body.timeZone) };
    }
    // Opening a session does not set the time: a leader may do that before it has replayed the log and can judge its
    // clock.
    this.#time = at;
    let done = NO_CHANGES;
    const run = (): LogResult => {
      const { command } = body;
      if (isRosterCommand(command)) {
        const { roster, answer } = applyRoster(this.#roster, command, this.#rosterContext());
        const appends = answer.ok
          ? this.#recordMembershipEvent(roster, command, this.#metaOf(index, at, body))
          : [];
        done = { changes: [], appends };
        this.#setRoster(roster);
        return answer.ok ? withActivityRange(answer, appends) : answer;
      }
      const { answer, changes, appends } =
        precomputed?.done ?? applyCommand(this.#tables, command, this.#metaOf(index, at, body));
      done = { changes, appends };
      this.#commit(changes, appends);
      return answer;
    };
    const outcome = this.#sessions.applyOnce(body.session, body.seq, body.low, this.#age, () =>
      this.#once(body, run, precomputed?.hash),
    );
    const { changes, appends } = done;
    const commands = body.command.type === 'batch' ? body.command.commands.length : 1;
    return { index, commands, changes, appends, answer: { session: body.session, seq: body.seq, outcome } };
  }

  #initialiseSettings(timeZone: string | undefined): readonly Change[] {
    if (timeZone === undefined || this.#tables.settings.size > 0) return [];
    const entity = { ...DEFAULT_SETTINGS, timeZone };
    const changes = [{ table: 'settings', id: entity.id, entity }] as const;
    this.#commit(changes);
    return changes;
  }

  /** @param hash the command's hash, if precomputed */
  #once({ key, command }: Run, run: () => LogResult, hash?: string): Outcome {
    if (key === undefined) return { kind: 'answered', answer: run() };
    return this.#keys.applyOnce(key, hash ?? commandHash(compactCommand(command)), this.#age, run);
  }

  #metaOf(index: Index, at: number, run: Run): Meta {
    return { at, index, actor: this.#actorOf(run) };
  }

  /**
   * Resolves the actor to current names, so that an activity stays readable after the workstation is removed.
   */
  #actorOf({ session, operator = '', principal }: Run): Actor {
    const node = this.#sessions.nodeOf(session) ?? '';
    return {
      operator,
      workstation: findMember(this.#roster, node)?.name ?? node,
      ...(principal && { principal }),
    };
  }

  /**
   * Records a membership change in the activity log.
   * @param after the resulting roster
   */
  #recordMembershipEvent(
    after: Roster,
    command: RosterCommand,
    { at, actor }: Meta,
  ): readonly ArchiveAppend[] {
    const event = toAuditEvent(this.#roster, after, command);
    if (event === null) return [];
    const { action, about, at: workstation } = event;
    const author = workstation === undefined ? actor : { operator: '', workstation };
    return this.recordEvent(action, about, at, author);
  }

  /** Appends an activity that changes no record. Outside `apply`, call it only together with `startEpoch`. */
  recordEvent(action: string, about: string, at: number, author: Actor): readonly ArchiveAppend[] {
    const id = String(this.#tables.archive.activity.length + 1);
    const entity = { id, at, ...author, action, note: about, undoes: null, changes: [] };
    const appends = [{ archive: 'activity', entity }] as const;
    this.#commit([], appends);
    return appends;
  }

  /** @param changes at most one per row, as produced by a draft */
  #commit(changes: readonly Change[], appends: readonly ArchiveAppend[] = []): void {
    for (const change of changes) this.#rows.update(change);
    this.#tables.commit(changes, appends);
  }

  #setBootstrap(bootstrap: BootstrapRecord): void {
    this.#bootstrap = bootstrap;
    this.#digestSingleton('bootstrap', bootstrap);
    this.#setRoster(initialRoster(bootstrap));
  }

  #rosterContext(): RosterContext {
    return { age: this.#age, isConfigured: (id) => isMember(this.#configuration, id) };
  }

  #setRoster(roster: Roster): void {
    if (roster === this.#roster) return;
    this.#roster = roster;
    this.#digestSingleton('roster', roster);
  }

  /** Replaces the digest item of a singleton value. */
  #digestSingleton(name: 'bootstrap' | 'roster', value: unknown): void {
    const before = this.#singletons.get(name);
    if (before !== undefined) this.#digest.remove(before);
    const item = createDigestItem(() => canonical([name, value]));
    this.#digest.add(item);
    this.#singletons.set(name, item);
  }

  /**
   * Captures the current state. Entities are immutable, so only references are copied (2 ms for 100,000
   * rows). Records are serialised lazily while further entries are applied.
   */
  freeze(): FrozenState {
    const meta = {
      index: this.#index,
      term: this.#term,
      configuration: this.#configuration,
      ...(this.#lineage.length > 0 && { lineage: this.#lineage }),
    };
    const header = {
      ...meta,
      age: this.#age,
      digest: this.digest,
      bootstrap: this.#bootstrap,
      roster: this.#roster,
    };
    const tables = TABLES.map((table): readonly [TableName, readonly Entities[TableName][]] => {
      const rows: ReadonlyMap<string, Entities[TableName]> = this.#tables[table];
      return [table, Array.from(rows.values())];
    });
    const contents = {
      sessions: this.#sessions.records(),
      keys: this.#keys.records(),
      tables,
      archives: ARCHIVES.map((name) => [name, this.#archives[name].freeze()] as const),
    };
    return { meta, records: recordLines(header, contents) };
  }

  /**
   * Loads one record from `freeze`. Call in the original order, starting on an empty state machine.
   * @throws StateError
   */
  restore(line: string): void {
    const record = parseRecord(line);
    if ((record.kind === 'state') !== (this.#index === 0))
      throw new StateError('a snapshot must have exactly one header, as its first record');
    switch (record.kind) {
      case 'state':
        this.#index = record.value.index;
        this.#term = record.value.term;
        this.#configuration = record.value.configuration;
        this.#lineage = record.value.lineage ?? [];
        this.#age = record.value.age;
        if (record.value.bootstrap !== null) this.#setBootstrap(record.value.bootstrap);
        this.#setRoster(record.value.roster);
        this.#expectedDigest = record.value.digest;
        return;
      case 'session':
        return this.#sessions.restore(record.value);
      case 'key':
        return this.#keys.restore(record.value);
      case 'row':
        return this.#commit([record.change]);
      case 'segment':
        return this.#archives[record.archive].restoreSegment(record.segment);
      case 'archived':
        return this.#archives[record.archive].restoreLine(record.line);
    }
  }

  /**
   * Checks the restored state against the snapshot's digest.
   * @throws StateError
   */
  finishRestore(): void {
    if (this.digest !== this.#expectedDigest)
      throw new StateError(`the snapshot at index ${this.#index} does not match its digest`);
  }
}
