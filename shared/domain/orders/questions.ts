/**
 * The questions that a person must answer before waiting order lines can be made. Each product, option and
 * value is asked about once.
 */
import { distinct, distinctBy } from '../../lib/arrays.ts';
import { getOrAdd } from '../../lib/maps.ts';
import type { Shop } from '../model.ts';
import { bySku } from '../state/keys.ts';
import { byId, type Id } from '../text.ts';
import { configure, optionContext, type Unknown } from '../catalogue/configure.ts';
import { nameKey, valueKey } from '../catalogue/option-names.ts';
import type { OptionKind, OrderedValue } from '../catalogue/option-schema.ts';
import { hasUnknownSku, isActive, type OrderLine } from './schema.ts';
import { type Product, skusOf } from '../catalogue/schema.ts';
import {
  type OptionSuggestion,
  optionSuggester,
  type Suggestion,
  suggestValue,
  type ValueSuggestion,
} from '../catalogue/suggestions.ts';

type Subject =
  /** No product has this SKU. Answer with `product.create`, the `skus` of `product.answer`, or `store.ignore`. */
  | ({ type: 'product'; sku: string; name: string; values: OrderedValue[] } & Suggestion<Id>)
  /** The product has no such option. `values` are those that were ordered, and may be buyers' texts. */
  | ({ type: 'option'; product: Id; option: string; values: string[] } & Suggestion<OptionSuggestion>)
  /**
   * The option has no such value. An empty `value` means that the lines give none for this option. Then give
   * each line its own with `order.edit`, or answer once for all such lines.
   */
  | ({
      type: 'value';
      product: Id;
      option: string;
      kind: OptionKind;
      value: string;
    } & Suggestion<ValueSuggestion>)
  /** The values are known, but do not go together. The product or the line has to be edited. */
  | ({ type: 'combination'; product: Id; values: readonly OrderedValue[] } & Suggestion<never>)
  /** One line's text may be a list. Answer with the line's `texts` in `order.edit`. */
  | ({
      type: 'texts';
      product: Id;
      value: string;
      entries: readonly string[];
      quantity: number;
    } & Suggestion<never>)
  /**
   * The buyer's text, such as "none", may mean that no text is wanted. Answer as for an empty value, or set
   * the lines' `texts` to `sameOnAll` to print it as it is.
   */
  | ({ type: 'declined'; product: Id; option: string; value: string } & Suggestion<never>);

/** `lines` are those that wait for the answer, oldest order first. */
export type Question = Readonly<Subject & { id: string; lines: Readonly<{ order: Id; line: number }>[] }>;

export type QuestionShop = Pick<Shop, 'orders' | 'products' | 'parts' | 'files' | 'filaments' | 'settings'>;

const NO_SUGGESTION = { suggestion: null, certain: false };
const keyOf = ({ option, value }: OrderedValue) => `${nameKey(option)}/${valueKey(value)}`;

/**
 * The questions about all waiting lines. An answer can raise further ones, such as those about the values of a new
 * option.
 */
export function openQuestions(shop: QuestionShop): Question[] {
  const orders = [...shop.orders.values()]
    .filter((order) => isActive(order) && order.lines.some(hasUnknownSku))
    .sort((a, b) => a.createdAt - b.createdAt || byId(a.id, b.id));
  if (orders.length === 0) return [];
  const activeProducts = [...shop.products.values()].filter(({ retired }) => !retired);
  const products = new Map(
    activeProducts.flatMap((product) => skusOf(product).map((sku) => [bySku(sku), product])),
  );
  const productsByName = Map.groupBy(activeProducts, ({ name }) => valueKey(name));
  const context = optionContext(shop);
  const suggestOption = optionSuggester(context, activeProducts);
  const questions = new Map<string, Question>();

  const bundlesUnknownSku = ({ contains = [] }: OrderLine, { sku }: OrderLine) =>
    sku !== null && contains.includes(sku) && !products.has(bySku(sku));

  function askAboutSku({ name, values }: OrderLine, sku: string, known: Product | undefined): Question {
    const id = `product/${bySku(sku)}`;
    const suggestion = (known ?? productsByName.get(valueKey(name))?.[0])?.id ?? null;
    const asked = { type: 'product', sku, name, suggestion, certain: known !== undefined } as const;
    const question = getOrAdd(questions, id, () => ({ ...asked, id, values: [], lines: [] }));
    if (question.type === 'product') question.values.push(...values);
    return question;
  }

  function askAbout(product: Product, order: Id, line: OrderLine, unknown: Unknown): Question {
    const { values, quantity } = line;
    const ask = (key: string, asked: () => Subject) => {
      const id = `${unknown.type}/${product.id}/${key}`;
      return getOrAdd(questions, id, () => ({ ...asked(), id, lines: [] }));
    };
    const base = { product: product.id, ...NO_SUGGESTION };
    if (unknown.type === 'texts')
      return ask(`${order}/${line.id}`, () => ({ ...base, ...unknown, quantity }));
    if (unknown.type === 'declined') {
      const declined = { ...unknown, option: unknown.option.name };
      return ask(keyOf(declined), () => ({ ...base, ...declined }));
    }
    if (unknown.type === 'combination')
      return ask(values.map(keyOf).join(), () => ({ ...base, type: 'combination', values }));
    if (unknown.type === 'value') {
      const { option, value } = unknown;
      return ask(keyOf({ option: option.name, value }), () => ({
        ...base,
        ...suggestValue(context, option, value),
        type: 'value',
        option: option.name,
        kind: option.kind,
        value,
      }));
    }
    const { option, value } = unknown;
    const question = ask(nameKey(option), () => ({ ...base, type: 'option', option, values: [] }));
    if (question.type === 'option') question.values.push(value);
    return question;
  }

  for (const order of orders)
    for (const line of order.lines.filter(hasUnknownSku)) {
      const product = products.get(bySku(line.sku));
      const asked = product
        ? configure(context, product, line).unknown.map((unknown) =>
            askAbout(product, order.id, line, unknown),
          )
        : [];
      // A bundle needs no question of its own while the SKUs that it contains are being asked about.
      if (product && asked.length === 0 && order.lines.some((other) => bundlesUnknownSku(line, other)))
        continue;
      // A waiting line may have no open question, as when the shop has since bought its colour. The person is
      // then asked to confirm its product, which queues the line.
      for (const question of asked.length > 0 ? distinct(asked) : [askAboutSku(line, line.sku, product)])
        question.lines.push({ order: order.id, line: line.id });
    }

  return [...questions.values()].map((question) => {
    if (question.type === 'product') return { ...question, values: distinctBy(question.values, keyOf) };
    if (question.type !== 'option') return question;
    const values = distinctBy(question.values, valueKey);
    const product = shop.products.get(question.product) as Product;
    return { ...question, values, ...suggestOption(product, question.option, values) };
  });
}
