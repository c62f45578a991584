/**
 * Keeps the CA key on every member's disk, and rotates the CA whenever a member is removed, since that member
 * still has the old key.
 *
 * The leader creates the new CA, stores its key, sends it to the connected members and only then commits it,
 * because a CA whose key is lost could never admit another member. Members that were offline request the key.
 *
 * A generation does not identify a key: two leaders may each create one, and the log decides. A key is valid
 * only if its certificate is in the roster.
 */
import type { Aside } from './asides.ts';
import type { AuthorityKey } from './identity/key-store.ts';
import { isBuried, memberOf, needsNewAuthority } from './roster/roster.ts';
import type { Roster, RosterCommand } from './roster/types.ts';

export type NewAuthority = Readonly<{ generation: number; certificate: string; privateKey: string }>;

/** A CA created on this node, with the tombstone count at the time. */
type Proposed = Readonly<{ authority: NewAuthority; tombstones: number }>;

/** Number of keys kept until the log decides between them. */
const MAX_CANDIDATES = 8;

export type SuccessionPorts = Readonly<{
  roster: () => Roster;
  leads: () => boolean;
  /**
   * Whether this leader has applied an entry of its own term, and therefore all earlier committed ones (Raft
   * §8).
   */
  appliedOwnTerm: () => boolean;
  /** Members that are connected now. */
  connected: () => Iterable<string>;
  tell: (to: string, aside: Aside) => void;
  submit: (command: RosterCommand) => Promise<unknown>;
  /** Returns the stored key of a generation, or null. */
  keyOf: (generation: number) => string | null;
  /** Stores a key durably. */
  keep: (generation: number, privateKey: string) => Promise<void>;
  /** Whether the private key matches the certificate. */
  belongs: (privateKey: string, certificate: string) => boolean;
  /** Creates the next CA, signed by the newest one. */
  create: (roster: Roster) => Promise<NewAuthority>;
  /** Called once per run of failures. Every tick retries. */
  failed: (cause: unknown) => void;
}>;

export class Succession {
  readonly #ports: SuccessionPorts;
  /** Keys distributed by any leader. An earlier one may still be committed. */
  #candidates: readonly string[] = [];
  /** Kept because it may commit long after its submission timed out. */
  #proposed: Proposed | null = null;
  /** The last pair found to match. The check is too expensive to run on every tick. */
  #checked: { certificate: string; key: string } | null = null;
  #busy = false;
  #isFailing = false;
  #stopped = false;
  /** The latest key write. */
  #keeping: Promise<void> = Promise.resolve();

  constructor(ports: SuccessionPorts) {
    this.#ports = ports;
  }

  /** Call periodically and whenever the roster changes. */
  tick(): void {
    if (this.#busy) return;
    this.#busy = true;
    this.#work()
      .then(
        () => (this.#isFailing = false),
        (cause: unknown) => {
          if (!this.#isFailing) this.#ports.failed(cause);
          this.#isFailing = true;
        },
      )
      .finally(() => {
        this.#busy = false;
      });
  }

  /** Prevents further key writes and waits for a pending one. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await Promise.allSettled([this.#keeping]);
  }

  /** Handles key requests and key deliveries from peers. */
  receive(from: string, aside: Aside): void {
    const { roster, tell } = this.#ports;
    if (aside.type === 'authorityWanted') {
      const key = this.#keyOf(aside.generation);
      const isOurs = memberOf(roster(), from) !== null && !isBuried(roster(), from);
      if (key !== null && isOurs) tell(from, { type: 'authorityKey', generation: aside.generation, key });
    }
    if (aside.type === 'authorityKey') {
      this.#remember(aside.key);
      this.tick();
    }
  }

  /** Returns the newest CA's key, used to admit joiners, or null if this node lacks it. */
  signer(): AuthorityKey | null {
    const generation = this.#ports.roster().authorities.at(-1)?.generation;
    if (generation === undefined) return null;
    const privateKey = this.#keyOf(generation);
    return privateKey === null ? null : { generation, privateKey };
  }

  /**
   * Returns false without writing after `stop`, because the directory may then belong to another identity.
   */
  async #keep(generation: number, key: string): Promise<boolean> {
    if (this.#stopped) return false;
    this.#keeping = this.#ports.keep(generation, key);
    await this.#keeping;
    return true;
  }

  #remember(key: string): void {
    if (!this.#candidates.includes(key)) this.#candidates = [...this.#candidates, key].slice(-MAX_CANDIDATES);
  }

  /** Returns the stored key only if it matches the roster's certificate for that generation. */
  #keyOf(generation: number): string | null {
    const { roster, keyOf, belongs } = this.#ports;
    const certificate = roster().authorities.find((one) => one.generation === generation)?.certificate;
    const key = keyOf(generation);
    if (certificate === undefined || key === null) return null;
    if (this.#checked?.certificate === certificate && this.#checked.key === key) return key;
    if (!belongs(key, certificate)) return null;
    this.#checked = { certificate, key };
    return key;
  }

  async #work(): Promise<void> {
    const { roster, leads, appliedOwnTerm } = this.#ports;
    await this.#takeOver();
    if (needsNewAuthority(roster()) && leads() && appliedOwnTerm()) await this.#succeed();
  }

  /** Stores the candidate key that matches the newest CA, or requests the key from peers. */
  async #takeOver(): Promise<void> {
    const { roster, belongs, connected, tell } = this.#ports;
    const newest = roster().authorities.at(-1);
    if (newest === undefined || this.#keyOf(newest.generation) !== null) return;
    const key = this.#candidates.find((candidate) => belongs(candidate, newest.certificate));
    if (key !== undefined) await this.#keep(newest.generation, key);
    else
      for (const peer of connected()) tell(peer, { type: 'authorityWanted', generation: newest.generation });
  }

  async #succeed(): Promise<void> {
    const { roster, connected, tell, submit } = this.#ports;
    const signer = this.signer();
    // The old key must sign the new CA. A member that has it will eventually send it or become leader.
    if (signer === null) return;
    const { authority, tombstones } = await this.#successor(signer.generation + 1);
    const { generation, certificate, privateKey } = authority;
    this.#remember(privateKey);
    if (!(await this.#keep(generation, privateKey))) return;
    for (const peer of connected()) {
      if (memberOf(roster(), peer) !== null)
        tell(peer, { type: 'authorityKey', generation, key: privateKey });
    }
    await submit({ type: 'roster.succeed', generation, certificate, tombstones });
  }

  /** Reuses the proposal across retries, unless a member that may have its key has been removed since. */
  async #successor(generation: number): Promise<Proposed> {
    const roster = this.#ports.roster();
    const tombstones = roster.tombstones.length;
    if (this.#proposed?.authority.generation !== generation || this.#proposed.tombstones !== tombstones)
      this.#proposed = { authority: await this.#ports.create(roster), tombstones };
    return this.#proposed;
  }
}
