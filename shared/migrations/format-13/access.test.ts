import { expect, it } from 'vitest';
import { migrated } from '../testing/migrated.ts';
import { TO_FORMAT_13 } from './migration.ts';

const user = (id: string, role: string, hasPassword = true) => ({
  id,
  name: id,
  role,
  hasPassword,
  hasPin: false,
  passwordVersion: 1,
  createdAt: 10,
});
const ADMIN = user('U-0001', 'admin');
const PUPIL = user('U-0002', 'submitter');

function upgrade(tables: Record<string, object[]>, events: readonly object[] = []) {
  const activity = events.map((event, n) => ({
    id: String(n + 1),
    at: 20,
    operator: '',
    workstation: '',
    note: '',
    undoes: null,
    changes: [],
    ...event,
  }));
  const counters = [{ id: 'users', next: 9 }];
  return migrated(TO_FORMAT_13, { counters, ...tables }, { activity });
}

it.each([
  ['only names', [user('U-0001', 'operator', false)], [], [true, false]],
  ['sign-in', [ADMIN], [], [false, false]],
  ['a submitter', [ADMIN, PUPIL], [], [false, true]],
  [
    'both loosened by an admin',
    [ADMIN, PUPIL],
    [{ action: 'v1.enable' }, { action: 'approval.disable' }],
    [true, false],
  ],
  ['/api/v1 turned on before sign-in', [ADMIN], [{ action: 'v1.enable', at: 5 }], [false, false]],
])('sets /api/v1 and approval in a shop with %s', (_, users, events, expected) => {
  const { v1Enabled = true, approvalRequired = false } =
    upgrade({ users }, events).get('settings', 'shop') ?? {};
  expect([v1Enabled, approvalRequired]).toEqual(expected);
});

it('revokes the tokens of removed people, and recovers their names', () => {
  const as = (id: string, operator: string) => ({
    operator,
    principal: { id, kind: id.startsWith('U') ? 'user' : 'token' },
  });
  const ids = ['T-0001', 'T-0002', 'T-0003', 'T-0004'];
  const shop = upgrade(
    {
      users: [ADMIN],
      tokens: ids.map((id) => ({
        id,
        name: id,
        scope: 'admin',
        printer: null,
        createdAt: 20,
        createdBy: '',
      })),
      credentials: ids.map((id) => ({ id, passwordHash: null, pinHash: null, tokenHash: id })),
    },
    [
      { action: 'token.create', note: 'T-0001', ...as('U-0007', 'Before sign-in was turned off') },
      { action: 'user.removeAll' },
      { action: 'token.create', note: 'T-0002', ...as(ADMIN.id, 'Ada') },
      { action: 'token.create', note: 'T-0003', ...as('U-0003', 'Ben') },
      { action: 'token.create', note: 'T-0004', ...as('T-0003', 'Script') },
      { action: 'job.create', ...as('U-0003', 'Benjamin') },
    ],
  );
  expect(shop.rows('tokens').map(({ id, person }) => [id, person])).toEqual([
    ['T-0001', null],
    ['T-0002', ADMIN.id],
  ]);
  expect(shop.rows('credentials').map(({ id }) => id)).toEqual(['T-0001', 'T-0002']);
  expect(shop.get('formerNames', 'U-0003')?.['name']).toBe('Benjamin');
  expect(shop.get('formerNames', ADMIN.id)).toBeUndefined();
});
