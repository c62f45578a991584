import { expect, it } from 'vitest';
import { ON_ACCOUNT } from '../domain/stores/payment.ts';
import { createTranslator } from '../i18n/translator.ts';
import { formatPaymentMethod } from './store-messages.ts';

it("translates our name for an order on account, and none of a store's", () => {
  const german = createTranslator({ language: 'de', locale: 'de' });
  expect(formatPaymentMethod(german, ON_ACCOUNT)).toBe('Zahlung später fällig');
  expect(formatPaymentMethod(german, 'Bank Deposit')).toBe('Bank Deposit');
});
