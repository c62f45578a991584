import { expect, it } from 'vitest';
import { V1_CLIENT } from '../access/permissions.ts';
import { token, user } from '../testing/people.ts';
import { printer, ShopFixture } from '../testing/shop-fixture.ts';
import { settingsOf } from './schema.ts';

const withAdmin = () => new ShopFixture().do(user('Ada', 'admin'));

it('turns /api/v1 off with sign-in, but not for a mere name or for a later person', () => {
  const shop = new ShopFixture();
  expect(shop.as(V1_CLIENT).refusal(printer('P'))).toMatchObject({ code: 'forbidden' });
  shop.as().do({ type: 'settings.edit', v1Enabled: true }, { ...user('Ada', 'admin'), passwordHash: null });
  expect(shop.as(V1_CLIENT).refusal(printer('P'))).toBe('accepted');
  shop.as().do({ type: 'user.setCredentials', id: 'U-0001', pinHash: 'x' });
  expect(shop.as(V1_CLIENT).refusal(printer('Q'))).toMatchObject({ code: 'forbidden' });
  shop.as().do({ type: 'settings.edit', v1Enabled: true }, user('Ben', 'admin'));
  expect(shop.as(V1_CLIENT).refusal(printer('Q'))).toBe('accepted');
});

it.each([
  ['is added', user('Sam', 'submitter')],
  ['is a token', token('Kiosk', 'submitter')],
  ['had another role', { type: 'user.edit', id: 'U-0002', role: 'submitter' } as const],
])('turns approval on for a submitter who %s', (_, command) => {
  const shop = withAdmin().do(user('Vic', 'viewer'), token('Slicer', 'slicer'));
  expect(settingsOf(shop).approvalRequired).toBe(false);
  expect(settingsOf(shop.do(command)).approvalRequired).toBe(true);
});

it('leaves approval off once an admin has turned it off', () => {
  const shop = withAdmin().do(
    user('Sam', 'submitter'),
    { type: 'settings.edit', approvalRequired: false },
    { type: 'settings.edit', markupPercent: 50 },
    user('Tom', 'submitter'),
  );
  expect(settingsOf(shop).approvalRequired).toBe(false);
});
