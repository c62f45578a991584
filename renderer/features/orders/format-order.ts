/** An order in a few words, for a row of a list. Its page has the rest. */
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import type { OrderObstacle } from '#shared/dispatch/order-outlook.ts';
import type { Shop } from '#shared/domain/model.ts';
import { buyersTexts, type OrderedValue } from '#shared/domain/catalogue/option-schema.ts';
import type { Order, OrderLine } from '#shared/domain/orders/schema.ts';
import { titleOf } from '#shared/domain/catalogue/title.ts';
import { coloursOf } from '#shared/domain/parts/schema.ts';
import { isolateRtl } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';

/** About what fits on one line of the list, on a laptop. */
const ROW_LENGTH = 48;

/** `Size: Large`, or only the value if the store does not name its option. */
export const formatValue = ({ option, value }: OrderedValue): string =>
  option === '' ? value : `${isolateRtl(option)}: ${isolateRtl(value)}`;

/** Empty for one such as `etsy:1712`, which stands for a listing that has no SKU and means nothing to a person. */
export const shownSku = ({ sku, name }: Pick<OrderLine, 'sku' | 'name'>): string =>
  sku === null || sku === name || /:\d+$/.test(sku) ? '' : sku;

/** Empty unless the buyer typed something. */
export const formatBuyersText = (line: OrderLine): string =>
  buyersTexts(line)
    .flatMap(({ value }) => (value ? isolateRtl(value) : []))
    .join(' / ');

function nameOf(translator: Translator, { products }: Pick<Shop, 'products'>, line: OrderLine) {
  const name = line.sku === null ? line.name : (products.get(line.product)?.name ?? titleOf(line.name));
  const colour = coloursOf(line)
    .flatMap((ordered) => (ordered ? formatMaterial(translator, { colour: ordered }) : []))
    .join('/');
  const text = formatBuyersText(line);
  if (text !== '') return { name, full: `${name}: ${text}` };
  return { name, full: colour && !name.includes(colour) ? `${name} (${colour})` : name };
}

/** Says as much of what was ordered as fits on a line: `Wall hook (Blue), Vase`, `Wall hook and 2 more` or `3 items`. */
export function formatContents(
  translator: Translator,
  shop: Pick<Shop, 'products'>,
  { lines }: Pick<Order, 'lines'>,
): string {
  const { t } = translator;
  const named = lines.map((line) => nameOf(translator, shop, line));
  const names = distinct(named.map(({ name }) => name));
  const [name = '', ...others] = names;
  const candidates = [
    distinct(named.map(({ full }) => full)).join(', '),
    names.join(', '),
    others.length > 0 ? t('orderScreens.andMore', { name, count: others.length }) : name,
  ];
  return (
    candidates.find(({ length }) => length <= ROW_LENGTH) ??
    (others.length > 0 ? t('orderScreens.items', { count: lines.length }) : name)
  );
}

/** The kind of obstacle, in two or three words. */
export function formatBriefObstacle({ t }: Translator, obstacle: OrderObstacle): string {
  switch (obstacle.code) {
    case 'unknownSku':
      return t('orderScreens.obstacles.unanswered');
    case 'missing':
    case 'toFill':
    case 'toSlice':
    case 'toReview':
    case 'noPrintTime':
    case 'unapproved':
    case 'beyond':
      return t(`orderScreens.obstacles.${obstacle.code}`);
    case 'blocked':
      return obstacle.blockers.some(({ code }) => code === 'shortfall' || code === 'noSpool')
        ? t('orderScreens.obstacles.filament')
        : t('orderScreens.obstacles.blocked');
    default:
      return t('dispatch.obstacles.held');
  }
}
