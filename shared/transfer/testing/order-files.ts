/** Invented orders in the columns that Shopify and Etsy export. Every personal detail matches `PRIVATE`. */
import { writeCsv } from '../csv.ts';

type Cells = Readonly<Record<string, string>>;

export const PRIVATE = /secret|5550142/i;

const address = (prefix: string) =>
  ['Name', 'Street', 'Address1', 'Address2', 'Company', 'City', 'Zip', 'Province', 'Country', 'Phone']
    .map((name) => `${prefix} ${name}`)
    .join();

const SHOPIFY = [
  'Name,Email,Financial Status,Paid at,Fulfillment Status,Fulfilled at,Accepts Marketing,Currency,Subtotal,Shipping',
  'Taxes,Total,Discount Code,Discount Amount,Shipping Method,Created at,Lineitem quantity,Lineitem name',
  'Lineitem price,Lineitem compare at price,Lineitem sku,Lineitem requires shipping,Lineitem taxable',
  `Lineitem fulfillment status,${address('Billing')},${address('Shipping')},Notes,Note Attributes,Cancelled at`,
  'Payment Method,Payment Reference,Refunded Amount,Vendor,Outstanding Balance,Employee,Location,Device ID,Id,Tags',
  'Risk Level,Source,Lineitem discount,Tax 1 Name,Tax 1 Value,Phone,Receipt Number,Duties,Billing Province Name',
  'Shipping Province Name,Payment ID,Payment Terms Name,Next Payment Due At,Payment References',
].join();

const ETSY = [
  'Sale Date,Item Name,Buyer,Quantity,Price,Coupon Code,Coupon Details,Discount Amount,Shipping Discount',
  'Order Shipping,Order Sales Tax,Item Total,Currency,Transaction ID,Listing ID,Date Paid,Date Shipped,Ship Name',
  'Ship Address1,Ship Address2,Ship City,Ship State,Ship Zipcode,Ship Country,Order ID,Variations,Order Type',
  'Listings Type,Payment Type,InPerson Discount,InPerson Location,VAT Paid by Buyer,SKU',
].join();

const PERSONAL = /Email|Street|Address|City|Zip|Province|Country|Phone|Ship State|^Payment|Note Attributes/;

function table(header: string, rows: readonly Cells[]): string {
  const names = header.split(',');
  const cellsOf = (row: Cells) =>
    names.map((name) => row[name] ?? (PERSONAL.test(name) ? `Secret, ${name}` : ''));
  return [...writeCsv([names, ...rows.map(cellsOf)])].join('');
}

/** By default, a row is one lid of the paid order #1001. As in Shopify, only an order's first row describes it. */
export function shopifyCsv(...rows: readonly Cells[]): string {
  const seen = new Set<string>();
  return table(
    SHOPIFY,
    rows.map(({ Name = '#1001', ...row }) => {
      const order = !seen.has(Name) && {
        'Financial Status': 'paid',
        'Fulfillment Status': 'unfulfilled',
        Currency: 'EUR',
        'Billing Name': 'Ada Lovelace',
        'Shipping Name': 'Charles Babbage',
      };
      seen.add(Name);
      return {
        Name,
        ...order,
        'Created at': '2027-01-02 10:15:00 +0100',
        'Lineitem quantity': '1',
        'Lineitem name': 'Lid',
        'Lineitem price': '4.50',
        'Lineitem sku': 'LID',
        'Lineitem requires shipping': 'true',
        'Lineitem fulfillment status': 'pending',
        ...row,
      };
    }),
  );
}

/** By default, a row is one lid of the paid order 3001. */
export const etsyCsv = (...rows: readonly Cells[]): string =>
  table(
    ETSY,
    rows.map((row) => ({
      'Sale Date': '01/02/27',
      'Date Paid': '01/02/2027',
      'Order ID': '3001',
      Currency: 'EUR',
      'Item Name': 'Lid',
      Quantity: '1',
      Price: '4.50',
      SKU: 'LID',
      'Ship Name': 'Grace Hopper',
      ...row,
    })),
  );
