import { describe, expect, it } from 'vitest';
import { CommandSchema } from '../commands.ts';
import { ADMIN, OPERATOR, PEOPLE, token, user, VIEWER } from '../testing/people.ts';
import { printer, ShopFixture } from '../testing/shop-fixture.ts';
import { senderName } from './names.ts';
import { OWNER, requiresSignIn } from './permissions.ts';

const shop = () => new ShopFixture().do(...PEOPLE);

describe('people', () => {
  it('start with an admin', () => {
    expect(new ShopFixture().refusal(user('Olga', 'operator'))).toMatchObject({ code: 'firstAdmin' });
  });

  it('are only names until an admin has a password', () => {
    const name = (text: string) => ({ ...user(text, 'operator'), passwordHash: null });
    const fixture = new ShopFixture().do(name('Ada'), name('Ben'), name('Cy'), {
      type: 'user.remove',
      id: 'U-0003',
    });
    expect(requiresSignIn(fixture)).toBe(false);
    expect(fixture.refusal(name('ada'))).toMatchObject({ code: 'duplicateName' });
    expect(fixture.refusal({ type: 'user.setCredentials', id: 'U-0002', pinHash: 'x' })).toMatchObject({
      code: 'firstAdmin',
    });

    fixture.do(user('Ada', 'admin'), { type: 'user.edit', id: 'U-0002', role: 'admin' });
    expect(requiresSignIn(fixture)).toBe(true);
    expect([...fixture.users.keys()]).toEqual(['U-0001', 'U-0002']);
    expect(fixture.refusal(name('Cy'))).toMatchObject({ code: 'noCredential' });
    // Ben is an admin too, but could not sign in.
    expect(fixture.refusal({ type: 'user.remove', id: 'U-0001' })).toMatchObject({ code: 'lastAdmin' });
  });

  it('keep at least one admin', () => {
    const fixture = shop();
    expect(fixture.refusal({ type: 'user.remove', id: ADMIN.id })).toMatchObject({ code: 'lastAdmin' });
    expect(fixture.refusal({ type: 'user.edit', id: ADMIN.id, role: 'viewer' })).toMatchObject({
      code: 'lastAdmin',
    });
    fixture.do({ type: 'user.edit', id: OPERATOR.id, role: 'admin' }, { type: 'user.remove', id: ADMIN.id });
    expect(fixture.credentials.has(ADMIN.id)).toBe(false);
  });

  it('have unique names, ignoring case', () => {
    expect(shop().refusal(user('ADA', 'viewer'))).toMatchObject({ code: 'duplicateName' });
    expect(shop().refusal({ type: 'user.edit', id: VIEWER.id, name: 'ada' })).toMatchObject({
      code: 'duplicateName',
    });
    expect(shop().refusal({ type: 'user.edit', id: ADMIN.id, name: 'ada' })).toBe('accepted');
  });

  it('can change only their own credentials, and must keep one', () => {
    const fixture = shop().as(VIEWER);
    const set = { type: 'user.setCredentials', id: VIEWER.id } as const;
    expect(fixture.refusal({ ...set, id: ADMIN.id, pinHash: 'x' })).toMatchObject({ code: 'forbidden' });
    expect(fixture.refusal({ ...set, passwordHash: null })).toMatchObject({ code: 'noCredential' });
    fixture.do({ ...set, pinHash: 'x' });
    expect(fixture.users.get(VIEWER.id)).toMatchObject({
      hasPassword: true,
      hasPin: true,
      passwordVersion: 1,
    });
    fixture.do({ ...set, passwordHash: null });
    expect(fixture.users.get(VIEWER.id)).toMatchObject({ hasPassword: false, passwordVersion: 2 });
  });

  it('lose the tokens that outrank them, all of them once removed, and keep their name', () => {
    const fixture = shop().do(user('Ben', 'admin'));
    const ben = { kind: 'user', id: 'U-0005' } as const;
    fixture.as(ben).do(token('Script', 'admin'), token('Scale', 'spoolman'));
    fixture.as({ kind: 'token', id: 'T-0001' }).do(token('Made by the script', 'viewer'));
    fixture.as(ADMIN).do(token('Ada’s', 'admin'), { type: 'user.edit', id: ben.id, role: 'operator' });
    expect([...fixture.tokens.keys()]).toEqual(['T-0002', 'T-0003', 'T-0004']);
    fixture.do({ type: 'user.remove', id: ben.id });
    expect([...fixture.tokens.keys()]).toEqual(['T-0004']);
    expect(fixture.credentials.has('T-0002')).toBe(false);
    expect([ben.id, 'T-0001'].map((id) => senderName(fixture, id))).toEqual(['Ben', 'Script']);
  });

  it('can be turned off, which keeps tokens and does not reuse ids', () => {
    const fixture = shop()
      .as(OWNER)
      .do(token('Script', 'viewer'), { type: 'user.removeAll' }, user('Ben', 'admin'));
    expect([...fixture.users.keys()]).toEqual(['U-0005']);
    expect([...fixture.credentials.keys()]).toEqual(['T-0001', 'U-0005']);
  });
});

it('refuses a command that follows a demotion in the log', () => {
  const fixture = shop().do({ type: 'user.edit', id: OPERATOR.id, role: 'viewer' });
  expect(fixture.as(OPERATOR).refusal(printer('P'))).toEqual({
    code: 'forbidden',
    params: { permission: 'printers.manage' },
  });
});

it('does not accept hashes from clients', () => {
  for (const command of [user('Eve', 'admin'), token('Eve', 'admin')]) {
    expect(CommandSchema.safeParse(command).success).toBe(false);
    expect(CommandSchema.safeParse({ type: 'batch', commands: [command] }).success).toBe(false);
  }
});

it('logs access changes without hashes, and does not undo them', () => {
  const fixture = shop().do(
    token('Script', 'admin'),
    { type: 'token.revoke', id: 'T-0001' },
    { type: 'settings.edit', v1Enabled: true },
    { type: 'settings.edit', v1Enabled: false },
  );
  expect(fixture.archive.activity.length).toBe(9);
  for (const id of '123456789') {
    expect(JSON.stringify(fixture.archive.activity.get(id))).not.toMatch(/hash/i);
    expect(fixture.refusal({ type: 'activity.undo', id })).toMatchObject({ code: 'notUndoable' });
  }
});
