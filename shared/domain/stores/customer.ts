/** Reads a customer's name, and leaves out any address, e-mail address or phone number. */

/** Rejects an e-mail address or a phone number, which may be all that a store has for a guest. */
const isName = (text: string) => text !== '' && !/\S@\S|^(?:\+[\d ()/-]+|[0(][\d ()/-]{9,})$/.test(text);

/** A house number before a street, as in "12 High Street". A school class such as "5 B" does not match. */
const HOUSE = /^ ?(?!20[2-4]\d \p{L}+ ?$)\d{1,5}[a-z]? \p{L}{2}/iu;
/**
 * A postcode: five digits, or four before a town or after a state. A year at the end, as in "Class of 2031", does not
 * match.
 */
const POSTCODE =
  /(?<![#\d-])\d{5}(?!\d)|(?:^|[,\d] ?|[A-Z]-)(?<!\d)(?!20[2-4]\d)\d{4} \p{L}|\b(?:NSW|VIC|QLD|TAS|ACT|NT|[SW]A) \d{4}\b|\b[A-Z]{1,2}\d[A-Z\d]? \d[A-Z]{2}\b/u;
const STREET = /(?:str\.|straße|strasse|gasse|weg|platz|straat|laan) ?\d/i;

/** Removes an address that follows the name, since a shop's own spreadsheet may have both in one cell. */
function withoutAddress(cell = ''): string {
  const fields = (cell.split(/[\r\n]/, 1)[0] ?? '').slice(0, 500).split(',');
  const isAddress = (field: string) => HOUSE.test(field) || POSTCODE.test(`,${field}`) || STREET.test(field);
  return (fields.slice(1).some(isAddress) ? (fields[0] ?? '') : fields.join()).trim();
}

/** The first of the texts that has a name or a reference, without any address. Empty if none has. */
export const customerName = (...texts: readonly (string | undefined)[]): string =>
  texts
    .map((text) => withoutAddress(text))
    .find(isName)
    ?.replace(/\s+/g, ' ') ?? '';
