import { describe, expect, it } from 'vitest';
import type { ControlMessage } from './control-messages.ts';
import { applyRoster } from './roster/roster.ts';
import { EMPTY_ROSTER, type Roster, type RosterCommand } from './roster/types.ts';
import { CaRotation } from './ca-rotation.ts';

/** Members that share one roster. A fake key matches a certificate if the strings are equal. */
class Shop {
  roster: Roster;
  leader = 'a';
  readonly nodes = new Map<string, { rotation: CaRotation; keys: Map<number, string> }>();
  readonly offline = new Set<string>();
  /** In order of occurrence. */
  readonly events: string[] = [];
  readonly failures: unknown[] = [];
  /** Nodes that are replaying the log, with the roster they have reached. */
  readonly replaying = new Map<string, Roster>();
  /** Commands held back from committing. If null, commands commit immediately. */
  uncommitted: RosterCommand[] | null = null;
  /** Resolves when a key write completes. */
  disk = Promise.resolve();
  #created = 0;

  constructor(...ids: string[]) {
    const rest = { addresses: [], http: null, admittedAt: 0, pinned: false, leaving: null, boot: null };
    this.roster = {
      ...EMPTY_ROSTER,
      members: ids.map((id) => ({ id, name: id, key: `key-of-${id}-0123456`, ...rest })),
      authorities: [{ generation: 0, certificate: 'secret 0', tombstones: 0 }],
    };
    for (const id of ids) this.nodes.set(id, this.#node(id));
  }

  #node(id: string) {
    const keys = new Map([[0, 'secret 0']]);
    const connected = () =>
      [...this.nodes.keys()].filter((other) => other !== id && !this.offline.has(other));
    const rotation = new CaRotation({
      roster: () => this.replaying.get(id) ?? this.roster,
      appliedOwnTerm: () => !this.replaying.has(id),
      isLeader: () => this.leader === id,
      connected,
      send: (to, message: ControlMessage) => {
        this.events.push(`${id} tells ${to} ${message.type}`);
        if (!this.offline.has(to)) this.nodes.get(to)!.rotation.receive(id, message);
      },
      submit: (command) => {
        this.events.push(`${id} submits`);
        if (this.uncommitted !== null) {
          this.uncommitted.push(command);
          return Promise.reject(new Error('outcome unknown'));
        }
        this.apply(command);
        return Promise.resolve();
      },
      keyOf: (generation) => keys.get(generation) ?? null,
      storeKey: (generation, key) => {
        this.events.push(`${id} keeps ${generation}`);
        keys.set(generation, key);
        return this.disk;
      },
      keyMatches: (key, certificate) => key === certificate,
      create: ({ authorities }) => {
        const generation = authorities.length;
        const privateKey = `secret ${++this.#created}`;
        return Promise.resolve({ generation, certificate: privateKey, privateKey });
      },
      onError: (cause) => this.failures.push(cause),
    });
    return { rotation, keys };
  }

  /** Commits the held commands in order. */
  commit(): void {
    for (const command of this.uncommitted ?? []) this.apply(command);
    this.uncommitted = null;
  }

  apply(command: RosterCommand): void {
    this.roster = applyRoster(this.roster, command, { age: 0, isConfigured: () => false }).roster;
  }

  remove(id: string): void {
    this.apply({ type: 'roster.remove', id, reason: 'removed' });
  }

  async tick(...ids: string[]): Promise<void> {
    for (const id of ids) this.nodes.get(id)!.rotation.tick();
    await new Promise((resolve) => setImmediate(resolve));
  }

  newestKeyOf(id: string): string | undefined {
    return this.nodes.get(id)!.keys.get(this.roster.authorities.length - 1);
  }
}

describe('CaRotation', () => {
  it('stores and distributes the new key before committing the rotation', async () => {
    const shop = new Shop('a', 'b', 'c');
    shop.remove('c');
    await shop.tick('a', 'b');
    expect(shop.events.slice(0, 3)).toEqual(['a keeps 1', 'a tells b authorityKey', 'a submits']);
    await shop.tick('b');
    expect([shop.newestKeyOf('a'), shop.newestKeyOf('b')]).toEqual(['secret 1', 'secret 1']);
    expect(shop.newestKeyOf('c')).toBeUndefined();
    expect(shop.roster.authorities).toHaveLength(2);
    await shop.tick('a', 'b');
    expect(shop.roster.authorities).toHaveLength(2);
  });

  it('does nothing if stopped before the key is generated', async () => {
    const shop = new Shop('a', 'b', 'c');
    shop.remove('c');
    await Promise.all([shop.tick('a'), shop.nodes.get('a')!.rotation.stop()]);
    expect(shop.events).toEqual([]);
  });

  it('waits for a pending key write when stopping', async () => {
    const shop = new Shop('a', 'b', 'c');
    let write = () => {};
    shop.disk = new Promise((resolve) => (write = resolve));
    shop.remove('c');
    await shop.tick('a');
    const stopping = shop.nodes.get('a')!.rotation.stop();
    expect(await Promise.race([stopping, shop.tick().then(() => 'waits')])).toBe('waits');
    write();
    await stopping;
  });

  it('sends the key on request to a member that was offline, but not to a removed one', async () => {
    const shop = new Shop('a', 'b', 'c');
    shop.remove('c');
    shop.offline.add('b');
    await shop.tick('a');
    shop.offline.delete('b');
    await shop.tick('b');
    await shop.tick('b');
    expect(shop.newestKeyOf('b')).toBe('secret 1');
    await shop.tick('c');
    expect(shop.events).not.toContain('a tells c authorityKey');
    expect(shop.newestKeyOf('c')).toBeUndefined();
  });

  it('waits for a leader that has the old key', async () => {
    const shop = new Shop('a', 'b', 'c');
    shop.nodes.get('a')!.keys.clear();
    shop.offline.add('b');
    shop.remove('c');
    await shop.tick('a');
    expect(shop.roster.authorities).toHaveLength(1);
    shop.leader = 'b';
    shop.offline.clear();
    await shop.tick('b');
    expect(shop.roster.authorities).toHaveLength(2);
  });
});

it('reports a failing rotation once and retries until it succeeds', async () => {
  const shop = new Shop('a', 'b', 'c');
  shop.uncommitted = [];
  shop.remove('c');
  for (let n = 0; n < 3; n++) await shop.tick('a');
  expect(shop.failures).toHaveLength(1);
  shop.uncommitted = null;
  await shop.tick('a');
  expect(shop.roster.authorities).toHaveLength(2);
});

describe('a key that does not match the newest CA', () => {
  it('is ignored and does not block the correct one', async () => {
    const shop = new Shop('a', 'b', 'c');
    shop.remove('c');
    shop.offline.add('b');
    await shop.tick('a');
    shop.offline.delete('b');
    shop.nodes.get('b')!.rotation.receive('a', { type: 'authorityKey', generation: 1, key: 'forged' });
    await shop.tick('b');
    await shop.tick('b');
    expect(shop.newestKeyOf('b')).toBe('secret 1');
    expect(shop.failures).toEqual([]);
  });
});

describe('a member replaying the log', () => {
  it('does not send the new key to a member that was removed later', async () => {
    const shop = new Shop('a', 'b', 'c');
    const past = shop.roster;
    shop.remove('c');
    await shop.tick('a');
    shop.replaying.set('a', past);
    await shop.tick('c');
    expect(shop.events).toContain('c tells a authorityWanted');
    expect(shop.events).not.toContain('a tells c authorityKey');
  });

  it('keeps its key when it replays the removal as leader', async () => {
    const shop = new Shop('a', 'b');
    shop.remove('b');
    const past = shop.roster;
    await shop.tick('a');
    shop.replaying.set('a', past);
    await shop.tick('a');
    expect(shop.newestKeyOf('a')).toBe('secret 1');
  });
});

describe('a rotation that does not commit in time', () => {
  async function withPendingRotation(): Promise<Shop> {
    const shop = new Shop('a', 'b', 'c', 'd');
    shop.remove('d');
    shop.uncommitted = [];
    await shop.tick('a');
    return shop;
  }

  it('keeps its key if it commits after a retry', async () => {
    const shop = await withPendingRotation();
    await shop.tick('a');
    shop.commit();
    await shop.tick('a', 'b');
    expect([shop.newestKeyOf('a'), shop.newestKeyOf('b')]).toEqual(['secret 1', 'secret 1']);
  });

  it('is abandoned once a recipient of its key is removed', async () => {
    const shop = await withPendingRotation();
    shop.uncommitted = null;
    shop.remove('c');
    await shop.tick('a');
    expect(shop.roster.authorities.at(-1)?.certificate).toBe('secret 2');
  });

  it('is refused if a recipient of its key is removed before it commits', async () => {
    const shop = await withPendingRotation();
    shop.remove('c');
    shop.commit();
    await shop.tick('a');
    expect(shop.roster.authorities.map(({ certificate }) => certificate)).toEqual(['secret 0', 'secret 2']);
  });

  it('leaves members with the right key if another was generated meanwhile', async () => {
    const shop = await withPendingRotation();
    shop.remove('c');
    await shop.tick('a');
    shop.commit();
    for (const id of ['a', 'b', 'c']) shop.offline.add(id);
    await shop.tick('a', 'b');
    const key = shop.roster.authorities.at(-1)?.certificate;
    expect([shop.newestKeyOf('a'), shop.newestKeyOf('b')]).toEqual([key, key]);
  });

  it('is not used for signing once the rotation of another leader commits', async () => {
    const shop = await withPendingRotation();
    const { rotation } = shop.nodes.get('a')!;
    expect(rotation.signer()).toEqual({ generation: 0, privateKey: 'secret 0' });
    shop.apply({
      type: 'roster.rotateAuthority',
      generation: 1,
      certificate: 'another secret',
      tombstones: 1,
    });
    expect(rotation.signer()).toBeNull();
  });

  it('is superseded by the rotation of the next leader, even on the node that proposed it', async () => {
    const shop = await withPendingRotation();
    shop.uncommitted = null;
    shop.leader = 'b';
    await shop.tick('b');
    await shop.tick('a');
    expect(shop.newestKeyOf('a')).toBe('secret 2');
  });
});
