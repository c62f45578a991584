/** The app window's session, as its page sees it through the client protocol. */
import { expect, it, onTestFinished, vi } from 'vitest';
import {
  type Params,
  PROTOCOL_VERSION,
  type Push,
  type Reply,
  type RequestName,
} from '#shared/contract/protocol.ts';
import { createClientConnection } from '../../api/clients/connection.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createSolo } from '../../test/support/solo.ts';
import { FREE_ATTEMPTS } from './attempts.ts';
import { createWindowSession } from './client-sessions.ts';
import { addPerson, asOwner, PASSWORD, PIN, testAuthenticator } from './testing/sessions.ts';

const ADD_PRINTER = {
  key: 'a-unique-key',
  command: { type: 'printer.create', maker: 'a', model: 'b' },
} as const;

async function openWindow() {
  const solo = createSolo();
  const auth = testAuthenticator(solo);
  const pushes: Push[] = [];
  let onReply: (reply: Reply) => void = () => undefined;
  const connection = createClientConnection(
    createWindowSession(auth, false),
    'test',
    {
      send: (message) => ('push' in message ? pushes.push(message) : onReply(message)),
      unsent: () => 0,
      drained: () => Promise.resolve(),
    },
    testLogger(),
  );
  onTestFinished(connection.close);
  const ask = <R extends RequestName>(request: R, params: Params<R>) =>
    new Promise((resolve) => {
      onReply = (reply) => resolve('error' in reply ? reply.error : reply.result);
      connection.receive({ id: 1, request, params });
    });
  await ask('hello', { protocol: PROTOCOL_VERSION });
  const signIn = (id: string, secret = PIN) =>
    ask('session', { action: 'signIn', id, method: 'pin', secret });
  /** The names pushed so far, with null for a locked window. */
  const names = () =>
    pushes.flatMap(({ push, body }) => (push === 'session' ? [body.identity?.name ?? null] : []));
  return { solo, auth, pushes, ask, signIn, names };
}

it('needs no sign-in without people, and becomes the first admin without locking', async () => {
  const { ask, names } = await openWindow();
  expect(await ask('execute', ADD_PRINTER)).toMatchObject({ ok: true });
  await ask('access', { action: { type: 'createUser', name: 'Ada', role: 'admin', pin: PIN } });
  expect(names()).toEqual(['', 'Ada']);
});

it('gives a person who is only a name no way in', async () => {
  const { solo, auth, ask, signIn, pushes } = await openWindow();
  await ask('access', { action: { type: 'createUser', name: 'Ben', role: 'admin' } });
  expect(await ask('execute', ADD_PRINTER)).toMatchObject({ ok: true });
  await addPerson(auth, 'Ada', 'admin');
  expect(pushes.at(-1)).toMatchObject({ body: { identity: null, people: [{ name: 'Ada' }] } });
  const [ben = ''] = solo.shop.users.keys();
  expect(await signIn(ben, '')).toMatchObject({ ok: false });
});

it('locks once people are added elsewhere, and then reveals and changes nothing', async () => {
  const { solo, auth, ask, pushes } = await openWindow();
  await ask('subscribe', {});
  await expect.poll(() => pushes.at(-1)?.push).toBe('state');
  await addPerson(auth, 'Ada', 'admin');
  await solo.execute(ADD_PRINTER.command);
  expect(pushes.at(-1)).toMatchObject({
    push: 'session',
    body: { identity: null, people: [{ name: 'Ada' }] },
  });
  for (const reply of [
    await ask('subscribe', {}),
    await ask('execute', ADD_PRINTER),
    await ask('page', { archive: 'activity', before: null, limit: 1 }),
    await ask('access', { action: { type: 'createToken', name: 'Mine', scope: 'admin' } }),
  ])
    expect(reply).toMatchObject({ code: 'unauthorized' });
});

it('switches user by PIN, even while read-only, and limits guesses per person', async () => {
  const { solo, auth, ask, signIn, names } = await openWindow();
  const ada = await addPerson(auth, 'Ada', 'admin');
  const bob = await addPerson(auth, 'Bob', 'viewer');
  solo.setMode('readOnly');
  for (let n = 0; n < FREE_ATTEMPTS; n += 1)
    expect(await signIn(ada, '0000')).toMatchObject({ error: 'wrongPin' });
  await signIn(bob);
  expect(await signIn(ada)).toMatchObject({ error: 'tooManyAttempts' });
  expect(await ask('execute', ADD_PRINTER)).toMatchObject({
    code: 'forbidden',
    permission: 'printers.manage',
  });
  await ask('session', { action: 'signOut' });
  expect(names().slice(-2)).toEqual(['Bob', null]);
});

it('stays open when its user changes their PIN or password, and locks when someone else does', async () => {
  const { auth, ask, signIn, names } = await openWindow();
  const id = await addPerson(auth, 'Ada', 'admin');
  await signIn(id);
  const setPassword = (current: string) =>
    ask('access', { action: { type: 'setPassword', id, password: 'a new password', current } });
  expect(await setPassword(PIN)).toMatchObject({ error: 'wrongPassword' });
  expect(await setPassword(PASSWORD)).toMatchObject({ ok: true });
  expect(await ask('access', { action: { type: 'setPin', id, pin: '1357', current: PIN } })).toMatchObject({
    ok: true,
  });
  expect(names()).toEqual([null, 'Ada']);
  await asOwner(auth, { type: 'setPin', id, pin: '9753' });
  expect(names()).toEqual([null, 'Ada', null]);
});

it('stays locked during a resync, and opens once everyone has been removed', async () => {
  const { solo, auth, names } = await openWindow();
  await addPerson(auth, 'Ada', 'admin');
  const shop = vi.spyOn(solo, 'shop', 'get').mockReturnValue(createSolo().shop);
  const index = vi.spyOn(solo, 'appliedIndex', 'get').mockReturnValue(0);
  solo.replaceState();
  expect(names().at(-1)).toBeNull();
  for (const spy of [shop, index]) spy.mockRestore();
  await asOwner(auth, { type: 'removeAllUsers' });
  expect(names().at(-1)).toBe('');
});

it.each<[RequestName, Params<RequestName>]>([
  ['access', { action: { type: 'createUser', name: 'Eve', role: 'admin', pin: PIN } }],
  ['access', { action: { type: 'createToken', name: 'Mine', scope: 'admin' } }],
  ['access', { action: { type: 'removeAllUsers' } }],
  ['manage', { action: { action: 'invite', label: '', kind: 'invitation', uses: 1, hours: 1 } }],
  ['execute', { key: 'a-unique-key', command: { type: 'settings.edit', approvalRequired: true } }],
  ['lan', { change: { enabled: true } }],
  ['channels', { action: 'remove', id: 'chat' }],
])('refuses %s %j on a workstation that has not received the people yet', async (request, params) => {
  const { solo, auth, ask } = await openWindow();
  vi.spyOn(solo, 'barrier').mockImplementationOnce(async () => {
    await addPerson(auth, 'Ada', 'admin');
  });
  expect(await ask(request, params)).toMatchObject({ code: 'unauthorized' });
  expect([solo.appliedIndex, solo.managed]).toEqual([1, []]);
});

it('creates a shop and looks for a member without a majority', async () => {
  const { solo, ask } = await openWindow();
  solo.setMode('noShop');
  await ask('manage', { action: { action: 'create', shop: 'Shop', name: 'Desk' } });
  solo.setMode('readOnly');
  await ask('manage', {
    action: { action: 'find', id: 'node-2', address: { host: '10.0.0.2', port: 7100 } },
  });
  expect(solo.managed).toHaveLength(2);
});

it('lets only an admin in while a restored shop waits for its review', async () => {
  const { solo, auth, signIn } = await openWindow();
  const ada = await addPerson(auth, 'Ada', 'admin');
  const bob = await addPerson(auth, 'Bob', 'operator');
  await solo.execute({ type: 'settings.edit', accessHeld: true });
  expect(await signIn(bob)).toEqual({ ok: false, error: 'accessHeld' });
  expect(await signIn(ada)).toMatchObject({ ok: true });
  await solo.execute({ type: 'settings.edit', accessHeld: false });
  expect(await signIn(bob)).toMatchObject({ ok: true });
});
