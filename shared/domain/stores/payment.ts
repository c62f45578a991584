/** Reads what stores and files say about a payment. */
import { sumBy } from '../../lib/arrays.ts';
import type { Settings } from '../settings/schema.ts';
import { sameText } from '../text.ts';
import type { PaidLine, Payment } from './schema.ts';

/** A store has no flag for cash on delivery, only the method's name, which is in the shop's language. */
const CASH_ON_DELIVERY =
  /\b(cod|(cash|pay|payment) (on|upon) delivery|nachnahme|paiement [àa] la livraison|contra ?(entrega|r?reembolso)|contrassegno|rembours|za pobraniem|dob[íi]rk[au]|pagamento na entrega)\b/i;

/**
 * Whether a method is cash on delivery. Such an order stays unpaid until it is delivered, so it is printed without
 * waiting.
 */
export const isCashOnDelivery = (method: string): boolean =>
  CASH_ON_DELIVERY.test(method.replaceAll('_', ' '));

/**
 * The name used as the payment method of an order on account, which has no method. The shop's answer is
 * stored under this text, so it is translated only for display.
 */
export const ON_ACCOUNT = 'Payment due later';

/**
 * Whether an order is printed while its payment by this method is pending. Undefined until a person has
 * decided.
 */
export function printsUnpaid(settings: Settings, method: string): boolean | undefined {
  const isIn = (methods: readonly string[]) => methods.some((listed) => sameText(listed, method));
  if (isIn(settings.methodsPaidFirst)) return false;
  return isIn(settings.methodsPrintedUnpaid) || isCashOnDelivery(method) || undefined;
}

/** The payment of an order that was refunded in full. */
export const NOTHING_PAID: Payment = {
  currency: null,
  lines: [],
  discountCents: 0,
  shippingCents: 0,
  setupCents: 0,
  refundedChargesCents: 0,
  refundedCents: 0,
};

/** An amount times `part / whole`, or all of it if `whole` is 0. */
export const scaled = (cents: number, part: number, whole: number): number =>
  whole > 0 ? Math.round((cents * part) / whole) : cents;

/**
 * Takes the tax out of a part of a total. If 33.00 includes 3.00 of tax, a refund of 11.00 costs the shop
 * 10.00.
 */
export const withoutTax = (cents: number, totalCents: number, taxCents: number): number =>
  scaled(cents, Math.max(0, totalCents - taxCents), totalCents);

/** A positive fee is a charge, and a negative one is a discount. */
export const feesAs = (fees: readonly number[]): Pick<Payment, 'setupCents' | 'discountCents'> => ({
  setupCents: sumBy(fees, (cents) => Math.max(0, cents)),
  discountCents: sumBy(fees, (cents) => Math.max(0, -cents)),
});

export const goodsEarned = ({ lines, discountCents, refundedCents }: Payment): number =>
  sumBy(lines, 'cents') - sumBy(lines, 'refundedCents') - discountCents - refundedCents;

export const chargesEarned = ({ shippingCents, setupCents, refundedChargesCents }: Payment): number =>
  shippingCents + setupCents - refundedChargesCents;

export const earnedOf = (payment: Payment): number => goodsEarned(payment) + chargesEarned(payment);

export const refundsIn = ({ lines, refundedChargesCents, refundedCents }: Payment): number =>
  sumBy(lines, 'refundedCents') + refundedChargesCents + refundedCents;

/**
 * Leaves out the units that the shop does not print, along with their share of the order's discount and
 * refund. If a download and a vase cost 20.00 each and 10.00 is off the order, the vase brings in 15.00.
 * @param unitsOf how many of a line's units count
 */
export function withOnlyUnits(payment: Payment, unitsOf: (line: PaidLine) => number): Payment {
  const lines = payment.lines.flatMap((line) => {
    const quantity = unitsOf(line);
    const cents = scaled(line.cents, quantity, line.quantity);
    return quantity > 0
      ? { ...line, quantity, cents, refundedCents: Math.min(cents, line.refundedCents) }
      : [];
  });
  const part = sumBy(lines, 'cents');
  const whole = sumBy(payment.lines, 'cents');
  const charges = payment.shippingCents + payment.setupCents;
  return {
    ...payment,
    lines,
    discountCents: scaled(payment.discountCents, part, whole),
    refundedCents: scaled(payment.refundedCents, part + charges, whole + charges),
  };
}
