/**
 * Keeps the shop's authority where it has to be: its key on every member's disk, and another authority in its
 * place as soon as somebody was removed who still has the old key.
 *
 * The leader makes the next one, has it on its own disk, hands it to the members that are there, and only then
 * has it committed: a key that nobody holds would be the end of letting anybody in. Whoever was away asks for it.
 *
 * A generation does not name a key: two leaders may each make one, and the log decides. So a key counts only where the
 * roster holds its certificate.
 */
import type { Aside } from './asides.ts';
import type { AuthorityKey } from './identity/key-store.ts';
import { isBuried, memberOf, needsNewAuthority } from './roster/roster.ts';
import type { Roster, RosterCommand } from './roster/types.ts';

export type NewAuthority = Readonly<{ generation: number; certificate: string; privateKey: string }>;

/** An authority that was made here, and after how many removals. */
type Proposed = Readonly<{ authority: NewAuthority; tombstones: number }>;

/** Keys that are remembered until the log has decided between them. */
const MAX_CANDIDATES = 8;

export type SuccessionPorts = Readonly<{
  roster: () => Roster;
  leads: () => boolean;
  /** Whether this leader has applied an entry of its own term, and so all that earlier ones committed (Raft §8). */
  appliedOwnTerm: () => boolean;
  /** Members that are connected now. */
  connected: () => Iterable<string>;
  tell: (to: string, aside: Aside) => void;
  submit: (command: RosterCommand) => Promise<unknown>;
  /** The key of a generation from this node's disk; null where it is not there. */
  keyOf: (generation: number) => string | null;
  /** Puts it there, durably. */
  keep: (generation: number, privateKey: string) => Promise<void>;
  /** Whether that private key is the one of that certificate. */
  belongs: (privateKey: string, certificate: string) => boolean;
  /** Makes the one after the newest, vouched for by it. */
  create: (roster: Roster) => Promise<NewAuthority>;
  /** Told once, until a try has gone well: it is tried again with every tick. */
  failed: (cause: unknown) => void;
}>;

export class Succession {
  readonly #ports: SuccessionPorts;
  /** Keys that a leader handed out, this one or another; an earlier one may still be the one that is committed. */
  #candidates: readonly string[] = [];
  /** It may be committed long after nobody waits for that any more. */
  #proposed: Proposed | null = null;
  /** The last that were found to belong together: to find that out costs too much for every tick. */
  #checked: { certificate: string; key: string } | null = null;
  #busy = false;
  #isFailing = false;
  #stopped = false;
  /** The last key that was put on the disk. */
  #keeping: Promise<void> = Promise.resolve();

  constructor(ports: SuccessionPorts) {
    this.#ports = ports;
  }

  /** To be called now and then, and when the roster changed. */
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

  /** Resolves when no key is being written, and none will be. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await Promise.allSettled([this.#keeping]);
  }

  /** What a member says of this. */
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

  /** What newcomers are let in with: the newest authority's key; null while this node lacks it. */
  signer(): AuthorityKey | null {
    const generation = this.#ports.roster().authorities.at(-1)?.generation;
    if (generation === undefined) return null;
    const privateKey = this.#keyOf(generation);
    return privateKey === null ? null : { generation, privateKey };
  }

  /** Whether it is on the disk now. After a stop it is not: the directory may be another member's by then. */
  async #keep(generation: number, key: string): Promise<boolean> {
    if (this.#stopped) return false;
    this.#keeping = this.#ports.keep(generation, key);
    await this.#keeping;
    return true;
  }

  #remember(key: string): void {
    if (!this.#candidates.includes(key)) this.#candidates = [...this.#candidates, key].slice(-MAX_CANDIDATES);
  }

  /** Null unless this node has the key of the authority that its roster knows by that generation. */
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

  /** The newest one's key: what was handed out, once the roster vouches for it; otherwise it is asked for. */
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
    // Without the old key nobody vouches for the new one; whoever has it leads one day, or hands it over.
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

  /** The same with every try, unless somebody was removed since who may have been handed its key. */
  async #successor(generation: number): Promise<Proposed> {
    const roster = this.#ports.roster();
    const tombstones = roster.tombstones.length;
    if (this.#proposed?.authority.generation !== generation || this.#proposed.tombstones !== tombstones)
      this.#proposed = { authority: await this.#ports.create(roster), tombstones };
    return this.#proposed;
  }
}
