/** A store has no flag for cash on delivery, only the method's name, which is in the shop's language. */
const CASH_ON_DELIVERY =
  /\b(cod|(cash|pay|payment) (on|upon) delivery|nachnahme|paiement [àa] la livraison|contra ?(entrega|r?reembolso)|contrassegno|rembours|za pobraniem|dob[íi]rk[au]|pagamento na entrega)\b/i;

/** Such an order stays unpaid until it has been delivered, so it must be printed without waiting. */
export const isCashOnDelivery = (method: string): boolean =>
  CASH_ON_DELIVERY.test(method.replaceAll('_', ' '));
