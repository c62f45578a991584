import { setImmediate as turn } from 'node:timers/promises';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { FORMAT } from '#shared/contract/format.ts';
import type { JoinCredential } from './joiner.ts';
import { JoinServer, type JoinServerPorts, MAX_SESSIONS, MAX_SESSIONS_PER_HOST } from './join-server.ts';
import type { HostOutcome } from './host.ts';
import { JoinAttempt } from './join-attempt.ts';
import { COMPARE_TIMEOUT_MS, STEP_TIMEOUT_MS } from './protocol.ts';
import { signAsAuthority } from './authority-proof.ts';
import { MAX_REQUESTS } from './pending-requests.ts';
import { connect } from './testing/socket.ts';
import { TestShop } from './testing/shop.ts';

const digits: JoinCredential = { way: 'digits', clusterId: null };

let shop: TestShop;
let clock = 0;
let outcomes: HostOutcome[];

beforeAll(async () => {
  shop = await TestShop.create();
});
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  clock = 0;
  outcomes = [];
});
afterEach(() => vi.useRealTimers());

function createServer(overrides: Partial<JoinServerPorts> = {}): JoinServer {
  return new JoinServer({
    shop: () => shop.terms(),
    sign: (transcript) => signAsAuthority(shop.newest.privateKey, transcript),
    verifierOf: (id) => shop.verifiers.get(id) ?? null,
    admit: (applicant) => shop.admit(applicant),
    changed: () => undefined,
    ended: (_, outcome) => outcomes.push(outcome),
    now: () => clock,
    ...overrides,
  });
}

type Comparison = Readonly<{ digits: string; confirmed: boolean; shop: string; member: string }>;

/** Connects a joiner. `shown` collects what it would display. */
function connectJoiner(
  server: JoinServer,
  credential: JoinCredential,
  { host = '10.0.0.7', save = async () => Promise.resolve() } = {},
) {
  const shown: Comparison[] = [];
  const joins: JoinAttempt[] = [];
  const options = {
    node: 'n-1',
    name: 'Laser-PC',
    addresses: [],
    credential,
    save,
    showDigits: (s: Comparison) => shown.push(s),
  };
  const connected = connect(
    {
      certificate: shop.joiner.certificate,
      host,
      open: (socket) => {
        const join = new JoinAttempt(socket, options);
        joins.push(join);
        return join.handlers;
      },
    },
    { certificate: shop.member.certificate, open: (socket) => server.accept(socket) },
  );
  return { join: joins[0]!, shown, connected };
}

/** Opens a connection that sends only what the test tells it to. */
function connectRaw(
  server: JoinServer,
  host = '10.0.0.66',
  certificate: string | null = shop.joiner.certificate,
) {
  const received: unknown[] = [];
  let send: (value: unknown) => void = () => undefined;
  const connected = connect(
    {
      certificate,
      host,
      open: (socket) => {
        send = (value) => socket.send(value);
        return { message: (value) => received.push(value), closed: () => undefined };
      },
    },
    { certificate: shop.member.certificate, open: (socket) => server.accept(socket) },
  );
  return { heard: received, connected, send: (value: unknown) => send(value) };
}

/** Waits until no frames are in flight. */
async function settle(): Promise<void> {
  for (let n = 0; n < 30; n++) await turn();
}

const outcomeCode = async (join: JoinAttempt) => {
  const outcome = await join.outcome;
  return outcome.ok ? 'ok' : outcome.refusal.code;
};

describe('JoinServer with digits', () => {
  it('lists a request and admits the joiner once it is approved and confirmed', async () => {
    const changed = vi.fn();
    const server = createServer({ changed });
    const { join, shown } = connectJoiner(server, digits);
    await settle();
    const [request] = server.requests.list();
    expect(request).toMatchObject({ name: 'Laser-PC', host: '10.0.0.7', digits: shown[0]!.digits });
    expect(shown).toEqual([
      { shop: 'Workshop', member: 'CNC-PC', digits: request!.digits, confirmed: false },
    ]);
    join.confirm();
    await settle();
    expect(shown.at(-1)).toMatchObject({ confirmed: true });
    expect(server.requests.approve(request!.id, 'n-0')).toBe(true);
    expect(await join.outcome).toMatchObject({ ok: true, grant: { name: 'Laser-PC' } });
    await settle();
    expect(server.requests.list()).toEqual([]);
    expect(outcomes).toMatchObject([{ ok: true, acknowledged: true }]);
    expect(changed).toHaveBeenCalledTimes(2);
  });

  it('drops the request of a disconnected joiner', async () => {
    const server = createServer();
    const { join, connected } = connectJoiner(server, digits);
    await settle();
    const [request] = server.requests.list();
    connected.cut();
    expect(server.requests.list()).toEqual([]);
    expect(server.requests.approve(request!.id, 'n-0')).toBe(false);
    expect(await outcomeCode(join)).toBe('connectionLost');
    expect(outcomes).toMatchObject([{ ok: false, refusal: { code: 'connectionLost' } }]);
  });

  it('expires a request after three minutes', async () => {
    const server = createServer();
    const { join } = connectJoiner(server, digits);
    await settle();
    vi.advanceTimersByTime(COMPARE_TIMEOUT_MS - 1);
    expect(server.requests.list()).toHaveLength(1);
    vi.advanceTimersByTime(1);
    expect(server.requests.list()).toEqual([]);
    expect(await outcomeCode(join)).toBe('timedOut');
  });

  it('lists four requests at once and rejects a fifth as busy', async () => {
    const server = createServer();
    for (let n = 0; n < MAX_REQUESTS; n++) connectJoiner(server, digits, { host: `10.0.0.${n}` });
    await settle();
    const { join } = connectJoiner(server, digits, { host: '10.0.0.9' });
    expect(await outcomeCode(join)).toBe('busy');
    expect(server.requests.list()).toHaveLength(MAX_REQUESTS);
    server.stop();
    expect(server.requests.list()).toEqual([]);
  });

  it('makes every source wait after five failed attempts', async () => {
    const server = createServer();
    for (let n = 0; n < 5; n++) {
      const { join } = connectJoiner(server, digits, { host: `10.0.0.${n}` });
      await settle();
      join.cancel();
      await settle();
    }
    const waiting = connectJoiner(server, digits, { host: '10.0.0.9' });
    expect(await waiting.join.outcome).toEqual({
      ok: false,
      refusal: { code: 'tooManyAttempts', waitMs: 60_000 },
    });
    // The global limit does not apply to secrets.
    const { join } = connectJoiner(server, shop.invite(), { host: '10.0.0.9' });
    expect(await outcomeCode(join)).toBe('ok');
    clock = 60_000;
    connectJoiner(server, digits, { host: '10.0.0.9' });
    await settle();
    expect(server.requests.list()).toHaveLength(1);
  });
});

describe('JoinServer with an invitation or key file', () => {
  it('admits several joiners at once, even from one address', async () => {
    const server = createServer();
    const key = shop.invite(shop.clusterId);
    const joins = Array.from({ length: MAX_SESSIONS_PER_HOST }, () => connectJoiner(server, key).join);
    expect(await Promise.all(joins.map(outcomeCode))).toEqual(joins.map(() => 'ok'));
  });

  it('counts wrong secrets per source', async () => {
    const server = createServer();
    const invitation = shop.invite();
    const wrong = { ...invitation, secret: shop.invite().secret };
    for (let n = 0; n < 5; n++)
      expect(await outcomeCode(connectJoiner(server, wrong).join)).toBe('invalidInvitation');
    expect(await outcomeCode(connectJoiner(server, invitation).join)).toBe('tooManyAttempts');
    expect(await outcomeCode(connectJoiner(server, invitation, { host: '10.0.0.8' }).join)).toBe('ok');
  });

  it('reports why an admission failed', async () => {
    const cases: [Partial<JoinServerPorts>, string][] = [
      [{ admit: () => Promise.resolve({ ok: false, code: 'noMajority' }) }, 'noMajority'],
      [{ admit: () => Promise.reject(new Error('disk')) }, 'failed'],
      [{ shop: () => null }, 'failed'],
    ];
    for (const [ports, code] of cases)
      expect(await outcomeCode(connectJoiner(createServer(ports), shop.invite()).join)).toBe(code);
  });

  it('times out an admission that never completes', async () => {
    const { join } = connectJoiner(
      createServer({ admit: () => new Promise(() => undefined) }),
      shop.invite(),
    );
    await settle();
    vi.advanceTimersByTime(30_000);
    expect(await outcomeCode(join)).toBe('timedOut');
  });
});

describe('JoinAttempt', () => {
  it('acknowledges only a grant that it has saved', async () => {
    const server = createServer();
    const { join } = connectJoiner(server, shop.invite(), { save: () => Promise.reject(new Error('full')) });
    expect(await outcomeCode(join)).toBe('notSaved');
    await settle();
    expect(outcomes).toMatchObject([{ ok: true, acknowledged: false }]);
  });

  it('succeeds if the connection drops while it is saving', async () => {
    let finishSave: () => void = () => undefined;
    let onSaveStarted: () => void = () => undefined;
    const writing = new Promise<void>((resolve) => (onSaveStarted = resolve));
    const save = () =>
      new Promise<void>((resolve) => {
        finishSave = resolve;
        onSaveStarted();
      });
    const { join, connected } = connectJoiner(createServer(), shop.invite(), { save });
    await writing;
    connected.cut();
    finishSave();
    expect(await outcomeCode(join)).toBe('ok');
  });

  it('can be cancelled', async () => {
    const server = createServer();
    const { join } = connectJoiner(server, digits);
    await settle();
    join.cancel();
    expect(await outcomeCode(join)).toBe('cancelled');
    await settle();
    expect(server.requests.list()).toEqual([]);
  });
});

describe('JoinServer with misbehaving clients', () => {
  it('disconnects a silent client after ten seconds', async () => {
    const { connected, heard: received } = connectRaw(createServer());
    vi.advanceTimersByTime(STEP_TIMEOUT_MS - 1);
    expect(connected.isOpen()).toBe(true);
    vi.advanceTimersByTime(1);
    await settle();
    expect(connected.isOpen()).toBe(false);
    expect(received).toEqual([{ type: 'refusal', code: 'timedOut' }]);
  });

  it('rejects a malformed frame immediately', async () => {
    for (const value of [7, 'x', {}, { type: 'confirmation' }, { type: 'grant' }, ['hello']]) {
      const { connected, heard: received, send } = connectRaw(createServer());
      send(value);
      await settle();
      expect(connected.isOpen()).toBe(false);
      expect(received).toEqual([{ type: 'refusal', code: 'malformed' }]);
    }
  });

  it('tells a client of another version which side to update', async () => {
    const { heard: received, send } = connectRaw(createServer());
    send({ type: 'hello', protocol: 'printraft-join', version: FORMAT + 1, more: true });
    await settle();
    expect(received).toEqual([{ type: 'refusal', code: 'updateMember' }]);
  });

  it('limits connections per address', async () => {
    const server = createServer();
    const all = Array.from({ length: 20 }, () => connectRaw(server));
    await settle();
    expect(all.filter(({ connected }) => connected.isOpen())).toHaveLength(MAX_SESSIONS_PER_HOST);
    expect(await outcomeCode(connectJoiner(server, shop.invite()).join)).toBe('ok');
  });

  it('limits the total number of connections', async () => {
    const server = createServer();
    const all = Array.from({ length: 40 }, (_, n) => connectRaw(server, `10.0.1.${n}`));
    await settle();
    expect(all.filter(({ connected }) => connected.isOpen())).toHaveLength(MAX_SESSIONS);
    expect(all.at(-1)!.heard).toEqual([{ type: 'refusal', code: 'busy' }]);
    vi.advanceTimersByTime(STEP_TIMEOUT_MS);
    await settle();
    expect(await outcomeCode(connectJoiner(server, shop.invite()).join)).toBe('ok');
  });

  it('requires a client certificate', async () => {
    const { connected, heard: received } = connectRaw(createServer(), '10.0.0.66', null);
    await settle();
    expect(connected.isOpen()).toBe(false);
    expect(received).toEqual([{ type: 'refusal', code: 'malformed' }]);
  });
});
