/** Signing in, roles, approval and the access settings. */
import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { SettingsSection } from '#renderer/shell/route.ts';
import { uploadFile } from '#electron/cli/demo/demo-api.ts';
import { BOOKEND_OBJ } from '#electron/cli/demo/sample-model.ts';
import { seedShop } from '#electron/cli/demo/demo-fill.ts';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { freePorts } from '#electron/test/support/free-ports.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { SESSION_PATH, type SessionState } from '#shared/contract/access.ts';
import type { PageDriver } from '../page-driver.ts';
import { fakeDesktop } from './in-app.ts';
import { intercept, stubRequest } from './intercept.ts';
import { menu, press, type Scene, unfold } from './scene.ts';

const PASSWORD = 'correct horse';
const PEOPLE = { Ada: 'admin', Ben: 'operator', Chiara: 'submitter', Deniz: 'viewer' };

/** Adds people, a tablet and jobs that await approval. */
export async function addPeople(origin: string): Promise<void> {
  const send = async (method: string, path: string, body: object) => {
    const init = { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
    const response = await fetchAsOwner(`${origin}/api/v2/${path}`, init);
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as Readonly<{ token: string }>;
  };
  for (const [name, role] of Object.entries(PEOPLE))
    await send('POST', 'users', { name, role, password: PASSWORD, pin: '2468' });
  await send('PUT', 'lan', { enabled: true, port: (await freePorts(1))[0] });
  await send('PUT', 'lan/integrations', { enabled: true, port: (await freePorts(1))[0] });
  const { token } = await send('POST', 'tokens', { name: 'Classroom iPad', scope: 'submitter' });
  const jobs = ['rocket', 'dragon'].map(
    (name) => ({ type: 'job.create', file: `${name}.gcode`, weightMg: 42_000, material: 'PLA' }) as const,
  );
  await seedShop(origin, jobs, { headers: { authorization: `Bearer ${token}` } });
  const own = await fetch(`${origin}/api/v2/jobs`, { headers: { authorization: `Bearer ${token}` } });
  const { items } = (await own.json()) as Readonly<{ items: readonly Readonly<{ id: string }>[] }>;
  await seedAsOwner(origin, [{ type: 'job.decline', id: items[1]?.id ?? '', reason: 'Needs supports.' }]);
  const headers = { authorization: `Bearer ${token}` };
  const fileId = await uploadFile(
    { url: origin, headers },
    'bookend.obj',
    'School',
    Buffer.from(BOOKEND_OBJ),
  );
  await seedShop(origin, [{ type: 'order.create', customer: 'Chiara', lines: [{ fileId, quantity: 2 }] }], {
    headers,
  });
  await sendAsChiara(origin);
}

/** Gives the submitter's page a print with a picture and a finish time. */
async function sendAsChiara(origin: string): Promise<void> {
  const post = (path: string, body: string | Uint8Array<ArrayBuffer>, cookie = '') =>
    fetch(origin + path, {
      method: 'POST',
      headers: { origin, cookie, 'content-type': 'application/json', 'idempotency-key': randomUUID() },
      body,
    });
  const session = await post(
    SESSION_PATH,
    JSON.stringify({ method: 'password', name: 'Chiara', password: PASSWORD }),
  );
  const cookie = session.headers.get('set-cookie')?.split(';')[0];
  const create = async (path: string, body: Parameters<typeof post>[1]) =>
    ((await (await post(`/api/v2/${path}`, body, cookie)).json()) as Readonly<{ id: string }>).id;
  const fileId = await create(
    'files?name=Shelf%20bracket.gcode',
    await readFile(samplePath('corner-bracket.gcode')),
  );
  await seedAsOwner(origin, [{ type: 'job.approve', id: await create('jobs', JSON.stringify({ fileId })) }]);
}

async function signOut({ page, see }: PageDriver): Promise<void> {
  await page.context().clearCookies();
  await page.reload();
  await see('.sign-in');
}

const signInAs =
  (name: keyof typeof PEOPLE) =>
  async ({ page, button }: PageDriver) => {
    const { origin } = new URL(page.url());
    await page.context().clearCookies();
    await page.request.post(origin + SESSION_PATH, {
      data: { method: 'password', name, password: PASSWORD },
      headers: { origin },
    });
    await page.reload();
    await button(`Signed in as ${name}`).waitFor();
  };

const steps =
  (...acts: readonly NonNullable<Scene['act']>[]) =>
  async (driver: PageDriver) => {
    for (const act of acts) await act(driver);
  };

/** Rewrites the session in the reply to `hello`. */
const overrideSession = (change: Partial<SessionState>) =>
  intercept((route, server) =>
    server.onMessage((message) => {
      const reply = JSON.parse(String(message)) as { result?: { session?: SessionState } };
      Object.assign(reply.result?.session ?? {}, change);
      route.send(JSON.stringify(reply));
    }),
  );

const lockedApp: Scene['before'] = async (page) => {
  const people = Object.keys(PEOPLE).map((name) => ({ id: name, name, hasPin: true, hasPassword: true }));
  await overrideSession({ identity: null, people })(page);
  await fakeDesktop(page);
};

const createToken = (open: string, submit: string): Partial<Scene> => ({
  before: stubRequest('access', { ok: true, id: 'T-0002', token: `prt_${'Zm9vYmFy3x'.repeat(4)}` }),
  act: steps(press(open), ({ field }) => field('Name').fill('iPad'), press(submit)),
});

const SETTINGS = { stage: 'people', screen: 'settings/people' } as const;
const section = (name: SettingsSection) => ({ ...SETTINGS, screen: `settings/${name}` });
const openUserMenu = steps(signInAs('Ben'), press('Signed in as Ben'));

export const DECLINE_JOB: Scene = {
  name: 'access-decline',
  stage: 'people',
  screen: 'jobs',
  act: press('Decline job'),
};

const pasteClass = steps(press('Add a class'), ({ field }) => field('Names').fill('Emil\nFatima\nChiara'));

export const ADD_CLASS: Scene = { name: 'access-class', ...SETTINGS, act: pasteClass };

export const ACCESS: readonly Scene[] = [
  { name: 'access-sign-in-link', stage: 'busy', screen: 'printers', act: signOut },
  { name: 'access-first-admin', stage: 'busy', screen: 'settings/people', act: press('Turn on sign-in') },
  {
    name: 'access-no-auth',
    stage: 'busy',
    screen: 'printers',
    before: overrideSession({ noAuth: true }),
    act: ({ see }) => see('article'),
  },
  { name: 'access-sign-in', ...SETTINGS, act: steps(signOut, ({ page }) => page.locator('summary').click()) },
  { name: 'access-lock-screen', ...SETTINGS, before: lockedApp, act: ({ see }) => see('.sign-in') },
  { name: 'access-pin', ...SETTINGS, before: lockedApp, act: press('Ben') },
  {
    name: 'access-settings',
    ...section('integrations'),
    fullPage: true,
    act: ({ see }) => see('.fingerprint'),
  },
  { name: 'access-people', ...SETTINGS },
  { name: 'access-add-person', ...SETTINGS, act: press('Add person') },
  {
    name: 'access-cards',
    ...SETTINGS,
    before: stubRequest('access', { ok: true, id: 'U-0005' }),
    act: steps(pasteClass, press('Add people'), ({ see }) => see('.modal .sign-in-cards svg')),
  },
  { name: 'access-edit-person', ...SETTINGS, act: menu('Ben', 'Edit') },
  { name: 'access-remove-person', ...SETTINGS, act: menu('Ben', 'Remove person') },
  {
    name: 'access-port',
    ...section('integrations'),
    act: steps(unfold('Change port'), press('Change port')),
  },
  { name: 'access-token', ...section('integrations'), ...createToken('New token', 'Create token') },
  { name: 'access-pair', ...section('integrations'), ...createToken('Pair a tablet', 'Show QR code') },
  {
    name: 'access-slicer',
    ...section('integrations'),
    ...createToken('Connect a slicer', 'Show address and key'),
  },
  { name: 'access-spoolman-form', ...section('integrations'), act: press('Connect a Spoolman client') },
  {
    name: 'access-spoolman',
    ...section('integrations'),
    ...createToken('Connect a Spoolman client', 'Show address'),
  },
  { name: 'access-user-menu', ...SETTINGS, act: openUserMenu },
  {
    name: 'access-change-pin',
    ...SETTINGS,
    act: steps(openUserMenu, ({ item }) => item('Change PIN').click()),
  },
  {
    name: 'access-approval',
    stage: 'people',
    screen: 'jobs',
    act: ({ button }) => button('Approve').focus(),
  },
  {
    name: 'access-today',
    stage: 'people',
    screen: 'today',
    act: ({ button }) => button('Decline order').focus(),
  },
  { name: 'access-activity', stage: 'people', screen: 'activity', act: ({ see }) => see('.activity') },
  {
    name: 'access-submitter',
    stage: 'people',
    screen: 'jobs',
    act: steps(signInAs('Chiara'), ({ see }) => see('.submitter li')),
  },
  {
    name: 'access-submitted-part',
    stage: 'people',
    screen: 'files',
    act: ({ page }) => page.getByTitle('Chiara').first().waitFor({ state: 'attached' }),
  },
  { name: 'access-viewer', stage: 'people', screen: 'printers', act: signInAs('Deniz') },
];
