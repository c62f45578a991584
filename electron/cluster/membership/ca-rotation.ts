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
import type { ControlMessage } from './control-messages.ts';
import type { AuthorityKey } from './identity/key-store.ts';
import { isRevoked, findMember, needsCaRotation } from './roster/roster.ts';
import type { Roster, RosterCommand } from './roster/types.ts';

type NewAuthority = Readonly<{ generation: number; certificate: string; privateKey: string }>;

/** A CA created on this node, with the tombstone count at the time. */
type Proposal = Readonly<{ authority: NewAuthority; tombstones: number }>;

/** Number of keys kept until the log decides between them. */
const MAX_CANDIDATES = 8;

export type CaRotationPorts = Readonly<{
  roster: () => Roster;
  isLeader: () => boolean;
  /**
   * Whether this leader has applied an entry of its own term, and therefore all earlier committed ones (Raft
   * §8).
   */
  appliedOwnTerm: () => boolean;
  /** Members that are connected now. */
  connected: () => Iterable<string>;
  send: (to: string, message: ControlMessage) => void;
  submit: (command: RosterCommand) => Promise<unknown>;
  /** Returns the stored key of a generation, or null. */
  keyOf: (generation: number) => string | null;
  /** Stores a key durably. */
  storeKey: (generation: number, privateKey: string) => Promise<void>;
  /** Whether the private key matches the certificate. */
  keyMatches: (privateKey: string, certificate: string) => boolean;
  /** Creates the next CA, signed by the newest one. */
  create: (roster: Roster) => Promise<NewAuthority>;
  /** Called once per run of failures. Every tick retries. */
  onError: (cause: unknown) => void;
}>;

export class CaRotation {
  readonly #ports: CaRotationPorts;
  /** Keys distributed by any leader. An earlier one may still be committed. */
  #candidates: readonly string[] = [];
  /** The CA that this node has proposed. It is kept because it may commit long after its submission timed out. */
  #proposed: Proposal | null = null;
  /** The last pair found to match. The check is too expensive to run on every tick. */
  #checked: { certificate: string; key: string } | null = null;
  #busy = false;
  #isFailing = false;
  #stopped = false;
  /** The latest key write. */
  #pendingWrite: Promise<void> = Promise.resolve();

  constructor(ports: CaRotationPorts) {
    this.#ports = ports;
  }

  /** Call periodically and whenever the roster changes. */
  tick(): void {
    if (this.#busy) return;
    this.#busy = true;
    this.#run()
      .then(
        () => (this.#isFailing = false),
        (cause: unknown) => {
          if (!this.#isFailing) this.#ports.onError(cause);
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
    await Promise.allSettled([this.#pendingWrite]);
  }

  /** Handles key requests and key deliveries from peers. */
  receive(from: string, message: ControlMessage): void {
    const { roster, send } = this.#ports;
    if (message.type === 'authorityWanted') {
      const key = this.#verifiedKey(message.generation);
      const isMember = findMember(roster(), from) !== null && !isRevoked(roster(), from);
      if (key !== null && isMember) send(from, { type: 'authorityKey', generation: message.generation, key });
    }
    if (message.type === 'authorityKey') {
      this.#addCandidate(message.key);
      this.tick();
    }
  }

  /** Returns the newest CA's key, used to admit joiners, or null if this node lacks it. */
  signer(): AuthorityKey | null {
    const generation = this.#ports.roster().authorities.at(-1)?.generation;
    if (generation === undefined) return null;
    const privateKey = this.#verifiedKey(generation);
    return privateKey === null ? null : { generation, privateKey };
  }

  /**
   * Returns false without writing after `stop`, because the directory may then belong to another identity.
   */
  async #storeKey(generation: number, key: string): Promise<boolean> {
    if (this.#stopped) return false;
    this.#pendingWrite = this.#ports.storeKey(generation, key);
    await this.#pendingWrite;
    return true;
  }

  #addCandidate(key: string): void {
    if (!this.#candidates.includes(key)) this.#candidates = [...this.#candidates, key].slice(-MAX_CANDIDATES);
  }

  /** Returns the stored key only if it matches the roster's certificate for that generation. */
  #verifiedKey(generation: number): string | null {
    const { roster, keyOf, keyMatches } = this.#ports;
    const certificate = roster().authorities.find((entry) => entry.generation === generation)?.certificate;
    const key = keyOf(generation);
    if (certificate === undefined || key === null) return null;
    if (this.#checked?.certificate === certificate && this.#checked.key === key) return key;
    if (!keyMatches(key, certificate)) return null;
    this.#checked = { certificate, key };
    return key;
  }

  async #run(): Promise<void> {
    const { roster, isLeader, appliedOwnTerm } = this.#ports;
    await this.#acquireKey();
    if (needsCaRotation(roster()) && isLeader() && appliedOwnTerm()) await this.#rotate();
  }

  /** Stores the candidate key that matches the newest CA, or requests the key from peers. */
  async #acquireKey(): Promise<void> {
    const { roster, keyMatches, connected, send } = this.#ports;
    const newest = roster().authorities.at(-1);
    if (newest === undefined || this.#verifiedKey(newest.generation) !== null) return;
    const key = this.#candidates.find((candidate) => keyMatches(candidate, newest.certificate));
    if (key !== undefined) await this.#storeKey(newest.generation, key);
    else
      for (const peer of connected()) send(peer, { type: 'authorityWanted', generation: newest.generation });
  }

  async #rotate(): Promise<void> {
    const { roster, connected, send, submit } = this.#ports;
    const signer = this.signer();
    // The old key must sign the new CA. A member that has it will eventually send it or become leader.
    if (signer === null) return;
    const { authority, tombstones } = await this.#getProposal(signer.generation + 1);
    const { generation, certificate, privateKey } = authority;
    this.#addCandidate(privateKey);
    if (!(await this.#storeKey(generation, privateKey))) return;
    for (const peer of connected()) {
      if (findMember(roster(), peer) !== null)
        send(peer, { type: 'authorityKey', generation, key: privateKey });
    }
    await submit({ type: 'roster.rotateAuthority', generation, certificate, tombstones });
  }

  /** Reuses the proposal across retries, unless a member that may have its key has been removed since. */
  async #getProposal(generation: number): Promise<Proposal> {
    const roster = this.#ports.roster();
    const tombstones = roster.tombstones.length;
    if (this.#proposed?.authority.generation !== generation || this.#proposed.tombstones !== tombstones)
      this.#proposed = { authority: await this.#ports.create(roster), tombstones };
    return this.#proposed;
  }
}
