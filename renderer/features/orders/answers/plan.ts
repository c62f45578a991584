/**
 * Turns the answers in the form into a command, and into the further questions that they raise. A product that is chosen
 * brings up its options, and an option its values, so everything can be answered at once.
 */
import type { z } from 'zod';
import { setSameColour } from '#shared/domain/catalogue/option-colours.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import { newRecord } from '#shared/domain/fields.ts';
import { type OptionAnswer, type ValueAnswer, withAnswers } from '#shared/domain/catalogue/answers.ts';
import { isMainColour, MAIN_COLOUR, optionsOf } from '#shared/domain/catalogue/configure.ts';
import { TEXT_SHARES, type TextShare } from '#shared/domain/catalogue/listed-texts.ts';
import { OptionName } from '#shared/domain/catalogue/option-input.ts';
import { nameKey, valueKey } from '#shared/domain/catalogue/option-names.ts';
import { openQuestions, type Question, type QuestionShop } from '#shared/domain/orders/questions.ts';
import {
  Colour,
  PartsPerProduct,
  type Product,
  productFields,
  skusOf,
} from '#shared/domain/catalogue/schema.ts';
import { titleOf } from '#shared/domain/catalogue/title.ts';
import { skuWithoutColour } from '#shared/domain/catalogue/listing-sku.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import { bySku } from '#shared/domain/state/keys.ts';
import { sameText } from '#shared/domain/text.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { getOrAdd } from '#shared/lib/maps.ts';
import { asFieldName } from '../../../components/forms/field-name.ts';
import { amount, blankAsNull, WHOLE } from '../../../components/forms/parse-input.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { customIssue } from '../../products/options/option-values.ts';
import { splitKeys } from '../form/lines.ts';
import {
  type Choices,
  optionCalled,
  optionChoices,
  partNamedAfter,
  partsNamedLike,
  partsToChoose,
  type QuestionOf,
  valueChoices,
} from './choices.ts';
import { LineEdits } from './line-edits.ts';

/** The rest follow once these are saved. */
const MAX_SHOWN = 100;

/** What can be said about an unknown SKU, besides `product/ID` and `part/ID` for a new product of that part. */
export const LEAVE_OUT = { once: 'leaveOut', always: 'notPrinted' } as const;

/** `chosen` is what its field says, or else a suggestion that is certain. `variant` is a SKU that may stand for the value. */
export type Row<Q extends Question = Question> = Choices &
  Readonly<{
    question: Q;
    field: string;
    chosen: string;
    variant?: string | undefined;
    /** The part that is named after a value, until a person has answered, and the form values that choose it. */
    likelyPart?: Readonly<{ id: string; values: Values }> | undefined;
  }>;
type ProductRows = Readonly<{ product: Product; isNew: boolean; rows: readonly Row[] }>;

/** The fields that some answers need beside their own. */
export const detailField = (
  field: string,
  detail: 'parts' | 'part' | 'quantity' | 'colour' | 'argument' | 'remember' | 'once',
) => `${field}-${detail}`;

/** The form values that take a row's suggestion, if it has one that is still open. */
export const suggestedValues = ({ field, chosen, suggested, likelyPart }: Row): Values | undefined =>
  chosen === '' && suggested !== undefined ? { [field]: suggested } : likelyPart?.values;

const partOf = (part: string, quantity: number) => ({
  part,
  quantity,
  fileId: null,
  plateIndex: null,
  material: null,
  colour: null,
});

const asInput = ({ colours, ...part }: Product['parts'][number]) => ({
  ...part,
  ...(colours && { colours: [...colours] }),
});

/** What has been said about one product. A new one has the id `NEW` followed by its SKU. */
type Said = Readonly<{ product: Product; skus: string[]; options: Map<string, OptionAnswer> }>;
const NEW = ' new ';

class Plan {
  readonly issues: z.core.$ZodIssue[] = [];
  readonly edits: LineEdits;
  readonly #ignored: SingleInput[] = [];
  readonly #said = new Map<string, Said>();
  readonly #products: Map<string, Product>;
  readonly #translator: Translator;
  readonly #shop: QuestionShop;
  readonly #values: Partial<Values>;
  #usedSkus: ReadonlySet<string> | undefined;
  answered = 0;

  constructor(translator: Translator, shop: QuestionShop, values: Partial<Values>) {
    this.#translator = translator;
    this.#shop = shop;
    this.#values = values;
    this.#products = new Map(shop.products);
    this.edits = new LineEdits(shop.orders);
  }

  product(id: string): Product {
    return this.#products.get(id) as Product;
  }

  /** The questions about options and values, given the answers so far. */
  questions(): Exclude<Question, { type: 'product' }>[] {
    for (const [id, said] of this.#said) this.#products.set(id, answeredProduct(said));
    return openQuestions({ ...this.#shop, products: this.#products }).filter(
      (question) => question.type !== 'product',
    );
  }

  #about(product: Product): Said {
    return getOrAdd(this.#said, product.id, () => ({ product, skus: [], options: new Map() }));
  }

  #addValue(product: Product, name: string, answer: ValueAnswer): void {
    getOrAdd(this.#about(product).options, nameKey(name), () => ({ name, values: [] })).values.push(answer);
  }

  #parse<T>(schema: z.ZodType<T>, field: string, blank: string): T | undefined {
    const { data, error } = schema.safeParse(this.#values[field] ?? blank);
    for (const issue of error?.issues ?? []) this.issues.push({ ...issue, path: [field] });
    return data;
  }

  #quantity(field: string, blank: string): number {
    return this.#parse(amount(PartsPerProduct, WHOLE, '.'), detailField(field, 'quantity'), blank) ?? 1;
  }

  #row<Q extends Question>(question: Q, key: readonly string[], choices: Choices): Row<Q> {
    const field = asFieldName([question.type, ...key].join('/'));
    const chosen = this.#values[field] ?? (question.certain ? choices.suggested : undefined) ?? '';
    return { ...choices, question, field, chosen };
  }

  #isUsed(sku: string): boolean {
    const { products, orders } = this.#shop;
    this.#usedSkus ??= new Set(
      [
        ...[...products.values()].flatMap(skusOf),
        ...[...orders.values()].flatMap(({ lines }) => lines.flatMap((line) => line.sku ?? [])),
      ].map(bySku),
    );
    return this.#usedSkus.has(bySku(sku));
  }

  /** BOOK-WHI and BOOK-BLK become one product with the SKU BOOK, if they have the same title and parts. */
  #addProduct(
    { sku: ordered, name: title, values, lines }: QuestionOf<'product'>,
    parts: Product['parts'],
  ): void {
    const name = titleOf(title);
    const stem = skuWithoutColour(ordered, title, values) ?? ordered;
    const other = this.#said.get(NEW + bySku(stem))?.product;
    const isStemFree = other ? other.name === name && isSameValue(other.parts, parts) : !this.#isUsed(stem);
    const sku = isStemFree ? stem : ordered;
    const priceCents = this.edits.line(lines.at(-1))?.priceCents ?? null;
    const fields = { id: NEW + bySku(sku), sku, name, priceCents, parts, createdAt: 0 };
    const { skus } = this.#about(newRecord(productFields, fields));
    if (sku !== ordered) skus.push(ordered);
  }

  /** @param namedPart the part that is named like the item */
  askProduct(question: QuestionOf<'product'>, namedPart: string | undefined): Row<QuestionOf<'product'>> {
    const { sku, suggestion, lines } = question;
    const suggested = suggestion === null ? namedPart && `part/${namedPart}` : `product/${suggestion}`;
    const row = this.#row(question, [valueKey(sku)], { choices: [], suggested });
    const [, type = row.chosen, id = ''] = /^(product|part)\/(.*)$/s.exec(row.chosen) ?? [];
    const product = this.#shop.products.get(id);
    if (type === 'product' && product) {
      this.#about(product).skus.push(sku);
      const colour =
        mayNameColour(question, product) &&
        this.#parse(blankAsNull(Colour), detailField(row.field, 'colour'), '');
      if (colour) this.#addValue(product, MAIN_COLOUR.name, { value: colour, skus: [sku] });
    } else if (type === 'part') this.#addProduct(question, [partOf(id, this.#quantity(row.field, '1'))]);
    else if (type === LEAVE_OUT.once || type === LEAVE_OUT.always) {
      this.edits.remove(lines);
      if (type === LEAVE_OUT.always) this.#ignored.push({ type: 'store.ignore', sku });
    } else return row;
    this.answered += 1;
    return row;
  }

  askOption(question: QuestionOf<'option'>): Row {
    const { option: name } = question;
    const product = this.product(question.product);
    const offered = optionChoices(this.#translator, this.#shop, product, question);
    const row = this.#row(question, [product.sku, nameKey(name)], offered);
    const answer = offered.choices.find(({ id }) => id === row.chosen)?.answer;
    if (answer === undefined) return row;
    this.answered += 1;
    if (answer === 'ignore') {
      this.#ignored.push({ type: 'store.ignore', option: name });
      return row;
    }
    const { options } = this.#about(product);
    const { kind = 'nothing', filament = 0 } = answer;
    const parts = appliesToParts(kind) ? this.#ticked(row.field, [...product.parts.keys()]) : [];
    const others = [
      // An option for the main colour takes the place of the product's list of colours.
      ...optionsOf(product).filter((option) => !isMainColour(option) || product.options.some(isMainColour)),
      ...[...options.values()].map((option) => ({
        kind: option.kind ?? 'nothing',
        filament: option.filament ?? 0,
        parts: option.parts ?? [],
      })),
    ];
    if (others.some((other) => setSameColour(other, { kind, filament, parts })))
      this.issues.push(customIssue(row.field, 'sameColour'));
    options.set(nameKey(name), { name, ...answer, ...(answer.kind && { parts }), values: [] });
    return row;
  }

  #ticked(field: string, offered: readonly number[]): number[] {
    const keys = splitKeys(this.#values[detailField(field, 'parts')]);
    return offered.filter((position) => keys.includes(String(position)));
  }

  /** Undefined until a person has ticked or added a part, or has given the template's value. */
  #ownParts(field: string, product: Product, name: string): Omit<ValueAnswer, 'value'> | undefined {
    const option = optionCalled(product, name);
    const { open, fixed } = partsToChoose(product, option);
    const added = this.#values[detailField(field, 'part')];
    const chosen = [
      ...this.#ticked(field, open).flatMap((position) => product.parts[position] ?? []),
      ...(added ? [partOf(added, this.#quantity(field, '1'))] : []),
    ];
    const argument =
      option.parameter && this.#parse(blankAsNull(OptionName), detailField(field, 'argument'), '');
    if (chosen.length === 0) return argument ? { argument } : undefined;
    const parts = [...fixed.flatMap((position) => product.parts[position] ?? []), ...chosen].map(asInput);
    return { parts, ...(argument && { argument }) };
  }

  /** Lines that have no values, but a SKU of their own, may each be for another variant. */
  askValues(question: QuestionOf<'value'>): Row[] {
    const { sku: own } = this.product(question.product);
    const variantOf = (at: Question['lines'][number]) => {
      const { sku = null, values = [] } = this.edits.line(at) ?? {};
      return sku === null || values.length > 0 || question.kind === 'text' || sameText(sku, own)
        ? undefined
        : sku;
    };
    return [...Map.groupBy(question.lines, variantOf)].map(([variant, lines]) =>
      this.#askValue({ ...question, lines }, variant),
    );
  }

  #askValue(question: QuestionOf<'value'>, variant: string | undefined): Row {
    const { option: name, kind, value, lines } = question;
    const product = this.product(question.product);
    const offered = valueChoices(this.#translator, this.#shop, product, question);
    const key = [product.sku, nameKey(name), kind, valueKey(value), variant ?? ''];
    const row = { ...this.#row(question, key, offered), variant };
    const chosen =
      offered.choices.length === 0 ? 'own' : offered.choices.find(({ id }) => id === row.chosen)?.answer;
    const answer =
      chosen !== 'own'
        ? chosen
        : kind === 'quantity'
          ? { quantity: this.#quantity(row.field, '') }
          : this.#ownParts(row.field, product, name);
    if (answer === undefined) return kind === 'parts' ? this.#withLikelyPart(row, product) : row;
    this.answered += 1;
    const { sameAs } = answer;
    const isTicked = (box: 'once' | 'remember') => Boolean(this.#values[detailField(row.field, box)]);
    if (value === '' && sameAs !== undefined && (variant ? isTicked('once') : !isTicked('remember')))
      this.edits.addValue(lines, { option: name, value: sameAs });
    else if (variant) this.#addValue(product, name, { ...answer, value: sameAs ?? variant, skus: [variant] });
    else this.#addValue(product, name, { ...answer, value });
    return row;
  }

  #withLikelyPart(row: Row<QuestionOf<'value'>>, product: Product): Row {
    const { field, chosen, suggested, question } = row;
    const isOpen = chosen === 'own' || (chosen === '' && suggested === undefined);
    const named = isOpen ? partNamedAfter(this.#shop, product, question) : undefined;
    if (named === undefined) return row;
    const { part, position } = named;
    const detail =
      position < 0
        ? { [detailField(field, 'part')]: part }
        : { [detailField(field, 'parts')]: String(position) };
    return { ...row, likelyPart: { id: part, values: { [field]: 'own', ...detail } } };
  }

  askTexts(question: QuestionOf<'texts'>): Row {
    const { t } = this.#translator;
    const isOneForEach = question.entries.length === question.quantity;
    const shares: readonly TextShare[] = isOneForEach ? TEXT_SHARES : ['sameOnAll'];
    const choices = shares.map((id) => ({ id, label: t(`optionScreens.answers.${id}`), answer: id }));
    const key = question.lines.map(({ order, line }) => `${order}/${line}`);
    const row = this.#row(question, key, { choices });
    const share = shares.find((offered) => offered === row.chosen);
    if (share === undefined) return row;
    this.answered += 1;
    this.edits.shareTexts(question.lines, share);
    return row;
  }

  askDeclined(question: QuestionOf<'declined'>): Row {
    const { t } = this.#translator;
    const { option, value, lines } = question;
    const product = this.product(question.product);
    const choices = (['plain', 'sameOnAll'] as const).map((id) => ({
      id,
      label: t(`optionScreens.answers.${id}`),
      answer: id,
    }));
    const row = this.#row(question, [product.sku, nameKey(option), valueKey(value)], { choices });
    if (row.chosen === 'plain') this.#addValue(product, option, { value: '' });
    else if (row.chosen === 'sameOnAll') this.edits.shareTexts(lines, row.chosen);
    else return row;
    this.answered += 1;
    return row;
  }

  commands(): SingleInput[] {
    const products = [...this.#said.values()].map((said): SingleInput => {
      const { id, sku, name, priceCents } = said.product;
      if (!id.startsWith(NEW))
        return { type: 'product.answer', id, skus: said.skus, options: answersIn(said) };
      const { aliases, parts, options } = answeredProduct(said);
      return { type: 'product.create', sku, aliases, name, priceCents, parts, options } as SingleInput;
    });
    // Answers change no line's id, whereas an edit may.
    return [...products, ...this.#ignored, ...this.edits.commands()];
  }
}

/** Whether the SKU may mean the product in one colour, which nothing else would ask about. */
export const mayNameColour = ({ values, certain }: QuestionOf<'product'>, product: Product) =>
  !certain && values.length === 0 && !optionsOf(product).some(({ kind }) => kind === 'colour');

export const appliesToParts = (kind: string) => kind === 'colour' || kind === 'material' || kind === 'text';

/** A part that a value adds takes after those that it stands in for, so their colours and texts are settled first. */
const answersIn = ({ options }: Said) =>
  [...options.values()].sort((a, b) => Number(addsParts(a)) - Number(addsParts(b)));
const addsParts = ({ values }: OptionAnswer) => values.some(({ parts }) => parts !== undefined);

function answeredProduct(said: Said): Product {
  const { product, skus } = said;
  const answered = withAnswers(product, answersIn(said), (part) => part as Product['parts'][number]);
  return { ...('code' in answered ? product : answered), aliases: [...product.aliases, ...skus] };
}

export function planAnswers(translator: Translator, shop: QuestionShop, values: Partial<Values>) {
  const plan = new Plan(translator, shop, values);
  const unknown = openQuestions(shop).filter((question) => question.type === 'product');
  const firstUnknown = unknown.slice(0, MAX_SHOWN);
  const namedParts = partsNamedLike(shop, firstUnknown);
  const items = firstUnknown.map((question, position) => plan.askProduct(question, namedParts[position]));
  const byProduct = Map.groupBy(plan.questions(), ({ product }) => product);
  const shown = [...byProduct].slice(0, MAX_SHOWN);
  const optionRows = new Map(
    shown.map(([id, asked]) => [
      id,
      asked.flatMap((question) => (question.type === 'option' ? plan.askOption(question) : [])),
    ]),
  );
  const rest = Map.groupBy(plan.questions(), ({ product }) => product);
  const products = [...optionRows].map(([id, options]): ProductRows => {
    const rows = (rest.get(id) ?? []).flatMap((question): Row[] => {
      if (question.type === 'value') return plan.askValues(question);
      if (question.type === 'texts') return [plan.askTexts(question)];
      if (question.type === 'declined') return [plan.askDeclined(question)];
      return question.type === 'combination'
        ? [{ question, field: question.id, chosen: '', choices: [] }]
        : [];
    });
    // Each value follows the question about its option.
    const nameOf = ({ question }: Row) => ('option' in question ? nameKey(question.option) : '');
    return {
      product: plan.product(id),
      isNew: id.startsWith(NEW),
      rows: [...Map.groupBy([...options, ...rows], nameOf).values()].flat(),
    };
  });
  return {
    items,
    products,
    hasMore: unknown.length > MAX_SHOWN || byProduct.size > MAX_SHOWN,
    answered: plan.answered,
    cancelled: plan.edits.emptied(),
    issues: plan.issues,
    commands: plan.commands(),
  };
}
